#!/usr/bin/env node
/** The `crosscore` command. Plain JavaScript, so that an old Node.js gets as far as the version check. */
import { IS_CHECKOUT } from './preload.mjs';

import(IS_CHECKOUT ? './main.ts' : '../../dist/src/cli/main.js').catch(async (error) => {
  const { missingPackageText } = await import('../io/missing-packages.mjs');
  const text = missingPackageText(error);
  if (text === undefined) throw error;
  process.stderr.write(`${text}\n`);
  process.exitCode = 2;
});
