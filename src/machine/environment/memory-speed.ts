import type { Read } from '../read.ts';

/**
 * The configured speed of the slowest memory module in MT/s; `undefined`: unknown. The firmware's table is for root only,
 * but udev publishes what it has read there.
 */
export function readMemorySpeed(read: Read): number | undefined {
  const properties = read('/run/udev/data/+dmi:id') ?? '';
  const speeds = [...properties.matchAll(/^E:MEMORY_DEVICE_\d+_CONFIGURED_SPEED_MTS=([1-9]\d*)$/gm)];
  return speeds.length === 0 ? undefined : Math.min(...speeds.map(([, speed]) => Number(speed)));
}
