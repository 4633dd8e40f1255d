import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { day } from '../../src/io/moment.ts';
import type { LabResult } from '../../src/results/format/schema.ts';

type Origin = GalleryRecord<Pick<LabResult, 'command' | 'startedAt'>>;

/** The command, as a link to its record, with the version and the day. */
export function recordLink({ path, record }: Origin, version: string): string {
  return `[\`${record.command}\`](../${path}), version ${version}, ${day(record.startedAt)}`;
}

export function platformOf({ cpu, topology, os, runtime }: LabResult['machine']): string {
  const cpus = `${topology.cpus} ${os.virt === null ? 'CPUs' : 'virtual CPUs'}`;
  return [`\`${cpu.model}\``, cpus, `Linux ${os.release}`, `Node.js ${runtime.node}`].join(', ');
}
