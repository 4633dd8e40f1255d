/**
 * A realistic result file made from a seed: no clock, no machine. Twelve rings one item at a time, a batch sweep,
 * ping-pong latency, waiting strategies, one broken cell, one that hung, claims, warnings, and what was not measured.
 */
import { build, encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import type { Cell, LabResult, Section, Subject, Trial } from '../../src/results/format/schema.ts';
import { upgradePlans } from '../../src/results/format/upgrade-plans.ts';
import { upgradeRun, withWholeOverview } from '../../src/results/format/upgrade-run.ts';
import { createRandom, type Random } from '../../src/stats/random.ts';

type Backend = Cell['backend'];

export interface CellPlan {
  readonly scenario: string;
  readonly subject: string;
  readonly backend: Backend;
  /** Median of the trials: ops/s, or ns per op. */
  readonly value: number;
  readonly unit?: 'ops/s' | 'ns';
  readonly ops?: string;
  readonly params?: Readonly<Record<string, number>>;
  readonly label?: string;
  /** Relative standard deviation of the trials. */
  readonly noise?: number;
  /** Multiplies the value in trial `i`: plant drift or a second mode here. */
  readonly shape?: (trial: number) => number;
  /** CPU time of each thread as a share of the trial. */
  readonly busy?: number;
  readonly trials?: number;
}

const TRIAL_NS = 500e6;

/** A cell whose trials scatter around the planned value. */
export function sampleCell(plan: CellPlan, random: Random): Cell {
  const { scenario, subject, backend, value, unit = 'ops/s', params = {}, noise = 0.02, shape = () => 1 } = plan;
  const trials = Array.from({ length: plan.trials ?? 10 }, (_, i): Trial => {
    const wanted = value * shape(i) * (1 + noise * gaussian(random));
    const durationNs = Math.round(TRIAL_NS * (1 + 0.001 * random.next()));
    const ops = Math.round(unit === 'ops/s' ? (wanted * durationNs) / 1e9 : durationNs / wanted);
    const thread = (cpu: number, role: string) => ({
      cpu,
      kind: null,
      role,
      ops,
      failedTries: Math.round(ops * 0.03 * random.next()),
      cpuNs: Math.round(durationNs * (plan.busy ?? 0.998)),
      voluntarySwitches: (plan.busy ?? 1) < 0.9 ? 2000 : 0,
      involuntarySwitches: random.below(3),
      runDelayNs: Math.round(durationNs * 0.0005 * random.next()),
      migrations: 0,
    });
    const pos = random.below(24);
    return {
      i,
      block: i,
      pos,
      startNs: String(81_234_567_890_123n + BigInt(i) * 16_000_000_000n + BigInt(pos) * 600_000_000n),
      durationNs,
      ops,
      controlNs: 165,
      overlap: 0.995 + 0.004 * random.next(),
      perThread: [thread(0, 'producer'), thread(1, 'consumer')],
      warnings: [],
    };
  });
  const suffix = Object.entries(params).map(([name, number]) => `/${name}=${number}`);
  return {
    id: `ringbuf/${scenario}/${subject}/${backend}/2/same-l3${suffix.join('')}`,
    kind: 'ring',
    scenario,
    subject,
    subjectHash: 'sha256:5d41402abc4b2a76b9719d911017c592',
    subjectCodeHash: 'sha256:7d793037a0760186574b0282f2f435e7',
    scenarioCodeHash: 'sha256:9e107d9d372bb6826bd81d3542a419d6',
    configHash: 'sha256:e4d909c290d0fb1ca068ffaddf22cbd0',
    backend,
    ...(plan.label === undefined ? {} : { label: plan.label }),
    baseline: false,
    params: { capacitySlots: 1024, ...params },
    threads: 2,
    placement: {
      policy: 'same-l3',
      cpus: [0, 1],
      pinned: true,
      verified: true,
      memNode: 0,
      memVerified: false,
      reason: null,
    },
    metric: {
      name: unit === 'ns' ? 'round trip' : 'throughput',
      unit,
      better: unit === 'ns' ? 'lower' : 'higher',
      ops: plan.ops ?? (unit === 'ns' ? 'round trips' : 'items'),
    },
    warmup: { trials: 3, steady: true },
    trials,
    checks: { invariantsHeld: true, details: [] },
  };
}

/** Sum of twelve uniform numbers: near enough to a normal deviate. */
function gaussian(random: Random): number {
  let sum = -6;
  for (let at = 0; at < 12; at++) sum += random.next();
  return sum;
}

/** Name, family, title, millions of items a second as JavaScript and as WebAssembly (0: no such backend). */
const RINGS = [
  ['spsc-lamport', 'spsc', 'Lamport ring', 12.1, 31.5],
  ['spsc-cached', 'spsc', 'Ring with cached indices', 21.8, 142],
  ['spsc-fastflow', 'spsc', 'FastForward ring', 17.9, 88.4],
  ['spsc-bqueue', 'spsc', 'B-Queue', 24.6, 171],
  ['spsc-batch', 'spsc', 'Batching ring', 33.2, 196],
  ['spsc-shared-line', 'spsc', 'Lamport ring, indices on one line', 6.9, 14.2],
  ['mpsc-xadd', 'mpsc', 'Fetch-and-add ring', 9.8, 24.9],
  ['mpmc-vyukov', 'mpmc', 'Vyukov ring', 8.4, 21.7],
  ['mpmc-scq', 'mpmc', 'Scalable circular queue', 4.9, 13.1],
  ['mutex-ring', 'lock', 'Ring behind a lock', 3.1, 5.4],
  ['ringbuf-js', 'peer', 'ringbuf.js', 7.7, 0],
  ['message-port', 'peer', 'MessagePort', 0.41, 0],
] as const;

const BATCHES = [1, 2, 4, 8, 16, 32, 64, 128] as const;
/** a and b of ns per item = a + b/k. */
const SWEPT = [
  ['spsc-lamport', 'js', 6.1, 76],
  ['spsc-lamport', 'wasm', 1.9, 29],
  ['spsc-cached', 'js', 5.8, 40],
  ['spsc-cached', 'wasm', 1.6, 5.4],
  ['mpmc-vyukov', 'js', 38, 81],
  ['mpmc-vyukov', 'wasm', 11, 35],
] as const;

/** Label, parameter, median round trip in ns, share of the CPU used. */
const WAITING = [
  ['spin', 0, 264, 0.998],
  ['spin with pause', 1, 292, 0.997],
  ['spin, then park', 2, 410, 0.93],
  ['park at once', 3, 9_800, 0.41],
] as const;

const known = new Map<number, LabResult>();

/** Always the same object for a seed, so that its statistics are computed once. */
export function sampleRecord(seed = 42): LabResult {
  const record = known.get(seed) ?? createSample(seed);
  known.set(seed, record);
  return record;
}

type Unplanned = Omit<LabResult, 'sections'> & { readonly sections: readonly Omit<Section, 'plan'>[] };

/** Gives each section the plan that its cases imply. It is for a test that has replaced the sample's cases or sections. */
export function withPlans(record: Unplanned): LabResult {
  const sections = record.sections.map((section) => ({ ...section, plan: undefined }));
  return upgradePlans({ ...record, sections } as unknown as LabResult);
}

/** Gives a run this command, and the request that an old file's command implies. */
export function withCommand(record: LabResult, command: string): LabResult {
  return upgradeRun({ ...record, command, request: undefined } as unknown as LabResult);
}

/** The sample is a file of the first format, as it is read. */
function createSample(seed: number): LabResult {
  const random = createRandom(seed);
  const cell = (plan: CellPlan) => sampleCell(plan, random);
  const one = RINGS.flatMap(([subject, , , js, wasm]) =>
    (
      [
        ['js', js],
        ['wasm', wasm],
      ] as const
    )
      .filter(([, millions]) => millions > 0)
      .map(([backend, millions]) => {
        const noise = subject === 'message-port' ? 0.16 : 0.02;
        const shape =
          subject === 'spsc-fastflow' && backend === 'js' ? (i: number) => (i % 2 === 0 ? 1 : 0.45) : () => 1;
        return cell({ scenario: 'throughput', subject, backend, value: millions * 1e6, noise, shape });
      }),
  ).map((made) => withFailures(made));
  const batches = SWEPT.flatMap(([subject, backend, a, b]) =>
    BATCHES.map((batch) =>
      cell({ scenario: 'batch', subject, backend, value: 1e9 / (a + b / batch), params: { batch }, noise: 0.025 }),
    ),
  );
  const pingPong = (['spsc-lamport', 'spsc-cached', 'mpmc-vyukov', 'mutex-ring'] as const).flatMap((subject, at) =>
    (['js', 'wasm'] as const).map((backend) => {
      const value = (backend === 'js' ? 340 : 228) * (1 + 0.22 * at);
      return withLatency(cell({ scenario: 'ping-pong', subject, backend, value, unit: 'ns' }), value, random);
    }),
  );
  const waiting = WAITING.map(([label, policy, value, busy]) =>
    withLatency(
      cell({
        scenario: 'waiting',
        subject: 'spsc-cached',
        backend: 'wasm',
        value,
        unit: 'ns',
        params: { policy },
        label,
        busy,
      }),
      value,
      random,
    ),
  );
  const ids = (cells: readonly Cell[]) => cells.map(({ id }) => id);
  const sections: Unplanned['sections'] = [
    {
      id: 'one-at-a-time',
      title: 'One item at a time',
      question: 'Which ring moves the most items between two threads when each item is published alone?',
      law: null,
      scenario: 'throughput',
      views: ['strategies', 'backends', 'trials'],
      cells: ids(one),
      baseline: one[0].id,
      x: null,
    },
    {
      id: 'batching',
      title: 'What batching pays',
      question: 'How does the cost of an item fall when several are published together?',
      law: 'ns per item = a + b/k',
      fitsInverseLaw: true,
      scenario: 'batch',
      views: ['sweep'],
      cells: ids(batches),
      baseline: batches[0].id,
      x: 'batch',
    },
    {
      id: 'round-trip',
      title: 'Round trips',
      question: 'How long does an answer take, and how bad is the tail?',
      law: null,
      scenario: 'ping-pong',
      views: ['percentiles'],
      cells: ids(pingPong),
      baseline: pingPong[0].id,
      x: null,
    },
    {
      id: 'waiting',
      title: 'How to wait',
      question: 'What does a thread that waits cheaply pay in latency?',
      law: null,
      scenario: 'waiting',
      views: ['waiting'],
      cells: ids(waiting),
      baseline: waiting[0].id,
      x: null,
    },
  ];
  const stored = {
    ...frame(seed),
    sections,
    subjects: RINGS.map(subjectOf),
    cells: [...one, ...batches, ...pingPong, ...waiting],
  };
  return upgradeRun(withWholeOverview(stored) as LabResult);
}

function withFailures(cell: Cell): Cell {
  if (cell.subject === 'mpmc-scq' && cell.backend === 'wasm') {
    const details = ['Trial 4: consumer 1 took item 88,214 twice; each item must be taken once.'];
    return { ...cell, checks: { invariantsHeld: false, details } };
  }
  if (cell.subject === 'mutex-ring' && cell.backend === 'js') {
    return { ...cell, trials: [], error: 'The consumer did not stop within 10 s of the stop signal and was ended.' };
  }
  return cell;
}

function withLatency(cell: Cell, medianNs: number, random: Random): Cell {
  const histogram = build({
    lowestDiscernibleValue: 1,
    highestTrackableValue: 10_000_000_000,
    numberOfSignificantValueDigits: 3,
  });
  for (let at = 0; at < 20_000; at++) {
    const tail = random.next() < 0.002 ? 20 + 180 * random.next() : 1;
    histogram.recordValue(Math.max(1, Math.round(medianNs * tail * Math.exp(0.12 * gaussian(random)))));
  }
  return { ...cell, latency: { unit: 'ns', hdr: encodeIntoCompressedBase64(histogram), correctedForOmission: false } };
}

function subjectOf([name, family, title, , wasm]: (typeof RINGS)[number]): Subject {
  return {
    name,
    title,
    family,
    kind: 'ring',
    progress: family === 'lock' ? 'blocking' : family === 'spsc' ? 'wait-free' : 'lock-free',
    restrictions: wasm === 0 ? ['JavaScript only'] : family === 'spsc' ? ['one producer', 'one consumer'] : [],
    sources: [
      { who: 'Example & Author', year: 1983, what: 'the paper that describes it', url: 'https://example.org/paper' },
    ],
    facts: {
      producers: family === 'spsc' ? '1' : 'many',
      consumers: family.startsWith('mpmc') ? 'many' : '1',
      'words for 1,024 slots': 1152,
    },
  };
}

function frame(seed: number) {
  const snapshot = { load1: 0.03, runnable: 1, mhz: [2450, 2450], tempC: [], stealPct: 0.2 };
  return {
    schema: 'lab-result',
    schemaVersion: '1.0',
    runId: '01JDA0Z7M3QK4T8V5X2W9Y6B1C',
    seriesId: '01JDA0Z7M3QK4T8V5X2W9Y6B1C',
    startedAt: '2026-11-22T17:00:00.000Z',
    durationMs: 81_234,
    measuredMs: 60_125,
    complete: true,
    lab: {
      name: 'ringbuf',
      title: 'The ringbuf lab',
      version: '0.1.0',
      commit: 'abc1234',
      dirty: false,
      configHash: 'sha256:2c26b46b68ffc68ff99b453c1d304134',
    },
    command: `npm run lab:ringbuf -- --seed ${seed}`,
    config: { seed, trials: 10, trialMs: 500, warmupMs: 1000, order: 'shuffled-blocks', effort: 'default', params: {} },
    machine: {
      id: '9f3c01ab77de',
      label: 'lab-03',
      profile: 'x64|AuthenticAMD|25.17.1|2c2t|L3:1x32M|numa:1|kvm',
      cpu: {
        vendor: 'AuthenticAMD',
        model: 'AMD EPYC 9B14',
        family: 25,
        modelId: 17,
        stepping: 1,
        microcode: '0xa101154',
        baseMHz: null,
        maxMHz: null,
        vulnerabilities: { spectre_v2: 'Mitigation: Retpolines' },
        kinds: [],
      },
      topology: {
        packages: 1,
        dies: 1,
        l3Groups: ['0-1'],
        cores: 2,
        cpus: 2,
        smt: 1,
        numa: [{ id: 0, cpus: '0-1', memMB: 24_000 }],
        distances: [[10]],
        online: '0-1',
        isolated: '',
        nohzFull: '',
        source: 'sysfs',
        trust: 'virtual',
      },
      allowed: { cpus: '0-1', mems: '0', cgroupCpuMax: null },
      memory: { totalMB: 24_576, pageSize: 4096, thp: 'madvise', numaBalancing: 0, speedMTs: 4800 },
      os: { platform: 'linux', release: '6.18', distro: 'Debian 12', virt: 'kvm', container: null },
      runtime: { node: '26.10.0', v8: '14.6', uv: '1.52', execArgv: [], flags: {} },
      packages: { tinybench: '6.2.3', piscina: '5.3.2', koffi: '3.3.4' },
    },
    environment: {
      bootId: '0c5a3d9e71bf',
      governor: null,
      turbo: null,
      power: 'ac',
      aslr: 2,
      before: snapshot,
      after: { ...snapshot, load1: 1.7 },
      timer: { source: 'hrtime', resolutionNs: 41, overheadNs: 60, clockSource: 'tsc' },
      scheduler: null,
    },
    noiseFloor: { ratio: 0.031, betweenRuns: 0.052, from: 'calibrate', at: '2026-11-22T16:50:00.000Z' },
    controls: [
      { name: 'alu, start', value: 1.9e9, unit: 'ops/s' },
      { name: 'alu, end', value: 1.88e9, unit: 'ops/s' },
      { name: 'round trip between two CPUs', value: 165, unit: 'ns', cpus: [0, 1] },
    ],
    headline:
      'Use spsc-batch where one thread feeds one other: as WebAssembly it moves 196 M items a second here, 16 times what a Lamport ring moves as JavaScript.',
    answers: [
      {
        question: 'Which ring for one producer and one consumer?',
        answer: 'spsc-batch. spsc-cached moves a quarter less, but delivers each item at once.',
      },
      {
        question: 'Does WebAssembly pay?',
        answer: 'Yes: between 2.5 and 7 times as many items, because V8 calls every atomic operation out of line.',
      },
      {
        question: 'Does batching pay?',
        answer: 'Yes. A batch of 16 brings a Lamport ring to within a fifth of the best.',
      },
      {
        question: 'How should a thread wait?',
        answer: 'Spin, then park: 1.5 times the latency of pure spinning when busy, and no CPU burnt when idle.',
      },
    ],
    claims: [
      {
        id: 'batching-pays',
        title: 'Batching pays',
        law: 'ns per item = a + b/k',
        verdict: 'held',
        sentence: 'The fit explains 99 % of the variation for all six curves; no residual exceeds 6 %.',
        evidence: { a: '6.1 ns (5.9 to 6.3)', b: '76 ns (74 to 78)', 'smallest r²': 0.991 },
      },
      {
        id: 'cached-index',
        title: 'Cached indices beat shared ones',
        law: 'misses per item fall from 2 to 2/n',
        verdict: 'held',
        sentence: 'spsc-cached moves 4.5 times as many items as spsc-lamport (4.4 to 4.6), as WebAssembly.',
        evidence: { ratio: '4.51 (4.42 to 4.59)' },
      },
      {
        id: 'locks-lose',
        title: 'A lock costs more than any lock-free ring',
        law: null,
        verdict: 'undecided',
        sentence: 'The JavaScript cell of mutex-ring hung, so one side is missing.',
        evidence: { 'cells missing': 1 },
      },
      {
        id: 'false-sharing',
        title: 'Indices on one line cost a factor of 4',
        law: null,
        verdict: 'did not hold',
        sentence: 'The factor is 2.2 (2.1 to 2.3) as WebAssembly, 1.8 as JavaScript.',
        evidence: { 'factor, wasm': 2.22, 'factor, js': 1.75 },
      },
    ],
    notMeasured: [
      { what: 'placement cross-numa', reason: 'needs 2 NUMA nodes, this machine has 1' },
      { what: 'placement smt-pair', reason: 'needs 2 hardware threads on a core, this machine has 1' },
    ],
    warnings: [
      {
        code: 'machine/virtual',
        severity: 'warn',
        message: 'This is a virtual machine: its topology is what the hypervisor claims.',
        evidence: { hypervisor: 'kvm' },
        cure: null,
      },
      {
        code: 'noise/steal',
        severity: 'warn',
        message: 'The hypervisor gave CPU time of this machine to others.',
        evidence: { stealPct: 2.4, cpus: [0, 1] },
        cure: 'npm run doctor',
      },
    ],
  };
}
