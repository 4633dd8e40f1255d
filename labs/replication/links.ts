/** The simulated links. Their times are lower bounds: nodes compute in no time, and cables run straight. */
import type { LinkLatency } from '../../src/net/latency.ts';
import { FIBRE_NS_PER_KM, LAN } from '../../src/results/values/network-latencies.ts';

export interface Links {
  readonly latency: LinkLatency;
  /** No round trip takes longer. */
  readonly roundTripMs: number;
}

/** A message takes up to this share longer than its link's minimum. */
const JITTER = 0.1;

function linksOf(roundTripMs: (from: string, to: string) => number, maxMs: number): Links {
  return {
    latency: (random, from, to) => (roundTripMs(from, to) / 2) * (1 + JITTER * random.next()),
    roundTripMs: maxMs * (1 + JITTER),
  };
}

const LAN_MS = LAN.ns / 1e6;

export const ONE_LAN = linksOf(() => LAN_MS, LAN_MS);

type City = readonly [latitude: number, longitude: number];

/** In degrees, from zone1970.tab of the IANA time zone database. */
const NEW_YORK: City = [40.71, -74.01];
const LONDON: City = [51.51, -0.13];
const TOKYO: City = [35.65, 139.74];

/** Clients and services are in New York, with the first replica. */
const CITIES: Readonly<Record<string, City>> = { n2: LONDON, n3: TOKYO };

const EARTH_RADIUS_KM = 6371;

/** Light in fibre along the great circle, by the haversine formula; within a city, a LAN. */
function roundTripMs(from: City, to: City): number {
  const [lat1, lon1, lat2, lon2] = [...from, ...to].map((degrees) => (degrees * Math.PI) / 180);
  const haversine =
    Math.sin((lat2 - lat1) / 2) ** 2 + Math.cos(lat1) * Math.cos(lat2) * Math.sin((lon2 - lon1) / 2) ** 2;
  const km = 2 * EARTH_RADIUS_KM * Math.asin(Math.sqrt(haversine));
  return Math.max(LAN_MS, (km * FIBRE_NS_PER_KM) / 1e6);
}

export const THREE_CONTINENTS = linksOf(
  (from, to) => roundTripMs(CITIES[from] ?? NEW_YORK, CITIES[to] ?? NEW_YORK),
  roundTripMs(NEW_YORK, TOKYO),
);
