/** Packs the laboratory for `npx crosscore` with compiled kernels, when npm packs the package. */

import { availableParallelism } from 'node:os';
import { kernelsOfLabs } from '../../src/cli/lab/plan-kernels.ts';
import { buildKernels, kernelPath } from '../../src/kernel/build.ts';
import { writeLab } from './lab-archive.ts';

/** Each compiler needs 300 MB. */
const COMPILERS = Math.min(4, availableParallelism());

const requests = await kernelsOfLabs();
const shares = Array.from({ length: COMPILERS }, (_, share) => requests.filter((_, at) => at % COMPILERS === share));
await Promise.all(shares.map((share) => buildKernels(share)));
writeLab(await Promise.all(requests.map((request) => kernelPath(request))));
