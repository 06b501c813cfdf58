#!/bin/sh
# The start program of the simulator's image. When the shared certificates have tls.crt and tls.key, REST management shows them.
set -eu
if [ "${DATAPOWER_ACCEPT_LICENSE:-}" != true ]; then
  echo "The licence is not accepted: set DATAPOWER_ACCEPT_LICENSE=true" >&2
  exit 1
fi
case ${GATEWAY_START:-} in
  *health=taken*) /usr/local/bin/datapower-health-check -port=7879 & ;;
esac
shared=/opt/ibm/datapower/root/secure/sharedcerts
set -- "--boot-time=${GATEWAY_BOOT_TIME:-0s}" "--load-time=${GATEWAY_LOAD_TIME:-800ms}" "--stop-time=${GATEWAY_STOP_TIME:-0s}"
if [ -e "$shared/tls.key" ]; then
  set -- "$@" "--tls-cert=$shared/tls.crt" "--tls-key=$shared/tls.key"
fi
PATH=$PATH:/opt/simulator/bin exec /gateway "$@"
