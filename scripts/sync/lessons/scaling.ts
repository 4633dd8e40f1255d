import { shownFigure } from '../../../src/results/values/shown-figure.ts';
import { simulatedMachine } from '../../../src/simulate/machine.ts';
import { curvePicture } from '../curve-picture.ts';
import { drawTimes } from './costs.ts';
import { drawSockets } from './hardware.ts';
import { surveyThroughput } from './survey-run.ts';

interface Curve {
  readonly name: string;
  /** Samples per microsecond, for each of THREADS. */
  readonly rates: readonly number[];
}

const MACHINE = simulatedMachine('xeon-2s');
const ORIGIN = `Simulated: ${MACHINE.profile.title}`;
const CORES = MACHINE.topology.cpus.filter(({ smtRank }) => smtRank === 0);
const SOCKET_CORES = CORES.length / 2;
const THREADS = [1, 4, 8, 12, 16, SOCKET_CORES, 28, CORES.length];
const WIDTH_PX = 660;
const BOUNDARIES = [
  { count: SOCKET_CORES, name: 'one socket' },
  { count: CORES.length, name: 'two sockets' },
];

/** Returns names and contents. @throws Error if the simulation contradicts the lesson. */
export async function scalingFigures(): Promise<[name: string, text: string][]> {
  const [slow, repaired] = await Promise.all([simulateCurve('survey'), simulateCurve('surveyInUnits')]);
  const [oneSocket, twoSockets] = [THREADS.indexOf(SOCKET_CORES), THREADS.length - 1];
  const slowsDown = slow.rates[twoSockets] < 0.7 * slow.rates[oneSocket];
  const scales = repaired.rates[twoSockets] > 10 * slow.rates[twoSockets];
  if (!slowsDown || !scales) throw new Error('The simulated survey no longer scales as lesson 7 says. Reword it.');
  return [
    ['7-machine', drawSockets(MACHINE)],
    ['7-slowdown', drawCurves([slow])],
    ['7-scaling', drawCurves([slow, repaired])],
    ['7-placement', await drawPlacements()],
  ];
}

async function simulateCurve(name: 'survey' | 'surveyInUnits'): Promise<Curve> {
  const rates = await Promise.all(THREADS.map((threads) => surveyThroughput(name, MACHINE, CORES.slice(0, threads))));
  return { name, rates };
}

async function drawPlacements(): Promise<string> {
  const placements = [CORES.slice(0, 16), CORES.slice(SOCKET_CORES - 8, SOCKET_CORES + 8)];
  const rates = await Promise.all(placements.map((cpus) => surveyThroughput('survey', MACHINE, cpus)));
  return drawTimes({
    title: 'Time per sample, for 16 threads together',
    labels: ['16 on one socket', '8 on each socket'],
    times: rates.map((rate) => 1000 / rate),
    claims: [[1, 0, 1.3]],
    origin: ORIGIN,
  });
}

function drawCurves(curves: readonly Curve[]): string {
  const lines = curves.map(({ name, rates }, style) => ({
    name,
    style,
    points: rates.map((estimate, at) => ({
      count: THREADS[at],
      value: shownFigure({ cells: [], quantity: 'rate', unit: 'M/s', estimate, low: null, high: null }, 'simulated'),
    })),
  }));
  const panels = [{ title: '', lines, boundaries: BOUNDARIES }];
  const notes = [`${ORIGIN}. Both axes are logarithmic.`];
  return curvePicture({ title: 'Samples per second, for all threads together', panels, notes }, WIDTH_PX);
}
