#!/bin/sh
# Opens a shell here that finds the Node.js and npm of this folder.
cd "$(dirname "$0")" || exit
chmod +x node_modules/.bin/* node_modules/@esbuild/*/bin/* 2>/dev/null # some programs forget it when they unpack
PATH=$PWD/node_modules/.bin:$PATH
export PATH
echo "Begin with:  npm run exercise -- 0.1 --start"
exec "${SHELL:-/bin/sh}"
