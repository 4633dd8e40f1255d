import { expect, test } from 'vitest';
import { distance, pairsByDistance, usablePlaces } from '../../src/machine/distance.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { formatList } from '../../src/machine/parse-list.ts';
import { usualPin } from '../../src/machine/placement/pin.ts';
import { readCaches } from '../../src/machine/topology/cache-sizes.ts';
import { appleSilicon, HYBRID, macOf } from './mac.ts';

function described(sysctl: string) {
  const { read, topology } = macOf(sysctl);
  return {
    info: describeMachine(topology, {}, read),
    kinds: topology.kinds.map(({ name, cpus }) => `${name} ${formatList(cpus)}`),
    caches: readCaches(read, topology).map(({ level, cpus, sizeKB }) => `L${level} ${formatList(cpus)} ${sizeKB}K`),
  };
}

test('Apple silicon has kinds of cores and L2 clusters', () => {
  const { info, kinds, caches } = described(HYBRID);
  expect(kinds).toEqual(['E 6-9', 'P 0-5']);
  expect(caches).toEqual(['L2 0-2 12288K', 'L2 3-5 12288K', 'L2 6-9 4096K']);
  expect(info.cpu.cacheLineBytes).toBe(128);
  expect(info.topology).toMatchObject({ source: 'sysctl', packages: 1, cores: 10, smt: 1, numa: [] });
  expect(info.os.virt).toBeNull();
});

test('no CPU of a Mac is chosen or has a distance, since the numbers are not those of the system', () => {
  const { topology } = macOf(HYBRID);
  expect(usualPin(topology)).toBe('none');
  expect(distance(topology, 0, 1)).toBeUndefined();
  expect(pairsByDistance(usablePlaces(topology))).toEqual([]);
  expect(pairsByDistance(described(HYBRID).info.topology.places)).toEqual([]);
});

test('kinds have the names that macOS gives them, or the usual ones', () => {
  expect(described(appleSilicon(['Super', 6, 6, 16], ['Performance', 12, 6, 8])).kinds).toEqual(['P 6-17', 'S 0-5']);
  expect(described(appleSilicon([null, 4, 4, 12], [null, 4, 4, 4])).kinds).toEqual(['E 4-7', 'P 0-3']);
});

test('an Intel Mac has SMT and an L3, whose sharing macOS may overstate', () => {
  const { info, kinds, caches } = described(
    'hw.physicalcpu: 4\nhw.logicalcpu: 8\nhw.packages: 2\nhw.cacheconfig: 8 2 2 16 0 0\nhw.l2cachesize: 262144\nhw.l3cachesize: 8388608\n',
  );
  expect(kinds).toEqual([]);
  expect(info.topology).toMatchObject({ packages: 2, cores: 4, smt: 2, l3Groups: ['0-3', '4-7'], l3MB: 8 });
  expect(caches[0]).toBe('L2 0-1 256K');
});

test('a virtual Mac is recognized', () => {
  const { info, kinds } = described(appleSilicon(['Standard', 3, 3, 12]).replace('present: 0', 'present: 1'));
  expect([info.os.virt, info.topology.trust, kinds]).toEqual(['unknown', 'unknown', []]);
});

test('levels that do not add up to the machine are ignored', () => {
  const { info, kinds } = described(HYBRID.replaceAll(/^(hw\.\w+cpu): 10/gm, '$1: 8'));
  expect([info.topology.cpus, kinds]).toEqual([8, []]);
});

test('without an answer, the number of CPUs and the reason are left', () => {
  expect(macOf('').topology).toMatchObject({
    source: 'os',
    doubts: [expect.stringContaining('sysctl did not report')],
  });
});
