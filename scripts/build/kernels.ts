/** Compiles the kernels of all labs into dist/kernels before npm packs the package, so that a first run measures at once. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { kernelsOfLabs } from '../../src/cli/lab/plan-kernels.ts';
import { buildKernels, kernelFileName, PACKED_KERNELS } from '../../src/kernel/build.ts';

/** Each compiler needs 300 MB. */
const COMPILERS = Math.min(4, availableParallelism());

rmSync(PACKED_KERNELS, { recursive: true, force: true });
mkdirSync(PACKED_KERNELS, { recursive: true });
const requests = await kernelsOfLabs();
const shares = Array.from({ length: COMPILERS }, (_, share) => requests.filter((_, at) => at % COMPILERS === share));
await Promise.all(
  shares.map(async (share) => {
    for (const [at, wasm] of (await buildKernels(share)).entries())
      writeFileSync(join(PACKED_KERNELS, await kernelFileName(share[at])), wasm);
  }),
);
