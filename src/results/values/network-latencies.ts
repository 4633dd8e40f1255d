/** What networks cost: references for latencies that are measured on one machine. */

export interface Reference {
  readonly name: string;
  readonly ns: number;
  /** Where the figure comes from, or how it follows. */
  readonly source: string;
}

/** A round trip through one switch. */
export const LAN: Reference = {
  name: 'LAN round trip',
  ns: 100_000,
  source: 'order of magnitude; in one cloud zone, 500 µs is about the 80th percentile (E. Jones, 2021)',
};

/** Light travels about 200,000 km/s in glass: a round trip over 1,000 km takes 10 ms. */
export const FIBRE_NS_PER_KM = 10_000;

/** The last one is half the Earth’s circumference: no cable needs to be longer. */
const DISTANCES_KM = [5000, 10_000, 20_000];

export const REFERENCES: readonly Reference[] = [
  LAN,
  ...DISTANCES_KM.map((km) => ({
    name: `${km.toLocaleString('en-GB')} km round trip`,
    ns: km * FIBRE_NS_PER_KM,
    source: 'that distance there and back; light in glass fibre, 200,000 km/s',
  })),
];
