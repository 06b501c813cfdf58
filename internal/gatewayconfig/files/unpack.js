// Unpacks one archive of the revision in an image that lacks tar or gzip. It needs Node.js 8 or later.
//
//   node unpack.js FOLDER PIECE...
//
// It reads only what the operator writes: files and folders in the GNU format of tar.
'use strict';
const fs = require('fs');
const zlib = require('zlib');

const BLOCK = 512;
const [folder, ...pieces] = process.argv.slice(2);
const archive = zlib.gunzipSync(Buffer.concat(pieces.map((piece) => fs.readFileSync(piece))));

// Names need not be UTF-8. The encoding latin1 keeps each of their bytes.
const text = (start, length) => archive.toString('latin1', start, start + length).split('\0')[0];
const target = (name) => Buffer.concat([Buffer.from(folder + '/'), Buffer.from(name, 'latin1')]);

function create(name, mode, content) {
  for (let slash = name.indexOf('/'); slash > 0; slash = name.indexOf('/', slash + 1)) {
    const parent = target(name.slice(0, slash));
    if (!fs.existsSync(parent)) fs.mkdirSync(parent);
  }
  if (!name.endsWith('/')) fs.writeFileSync(target(name), content, {mode});
}

let longName = '';
for (let header = 0; text(header, 100) !== '';) {
  const size = parseInt(text(header + 124, 12), 8);
  const start = header + BLOCK;
  if (text(header + 156, 1) === 'L') { // The content of this entry is the name of the next entry.
    longName = text(start, size);
  } else {
    create(longName || text(header, 100), parseInt(text(header + 100, 8), 8), archive.slice(start, start + size));
    longName = '';
  }
  header = start + Math.ceil(size / BLOCK) * BLOCK;
}
