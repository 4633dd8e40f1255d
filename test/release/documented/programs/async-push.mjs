import { equal } from 'node:assert/strict';
import { ring } from 'crosscore';

// An async push that has room writes at the call, and an abort does not withdraw it.
const numbers = ring();
const controller = new AbortController();
const pushed = numbers.pushAsync(7, { signal: controller.signal });
controller.abort();
equal(numbers.tryPop(), 7);
await pushed;
