<stylesheet/>
