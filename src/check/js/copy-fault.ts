/** The rule of the labs for the data of a scenario, applied to the model's ports and shared memory. */
import { types } from 'node:util';
import { copyFault, type Platform, partsOf } from '../../user-modules/copies.ts';
import { MessageChannel, MessagePort } from './node/ports.ts';
import { SharedBuffer, VIEW_TYPES, viewBehind } from './views.ts';

const isSharedView = (value: object): boolean => viewBehind(value) !== undefined;

const MODEL: Platform = {
  isOpaque: (value) => (types.isProxy(value) ? !isSharedView(value) : value instanceof MessagePort),
  isView: (value) => isSharedView(value) || ArrayBuffer.isView(value),
  hasSharedMemory: (value) =>
    partsOf(value, MODEL)
      .keys()
      .some((part) => isSharedView(part) || part instanceof SharedBuffer),
  keptPrototypes: [MessageChannel, SharedBuffer, DataView, ...VIEW_TYPES].map(({ prototype }) => prototype),
};

/** Returns why the threads' copies cannot stand in for what `setup` has returned. */
export function copyFaultIn(shared: unknown): string | undefined {
  return copyFault(partsOf(shared, MODEL), MODEL);
}
