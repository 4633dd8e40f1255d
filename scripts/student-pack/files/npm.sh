#!/bin/sh
bin=$(dirname "$0")
exec "$bin/node" "$bin/../npm/bin/npm-cli.js" "$@"
