/** The view `sweep` for values that were asked for, which are joined however few they are. */
import type { View } from '../charts/view.ts';
import sweep from './sweep.ts';

export default { name: 'curves', title: sweep.title, build: sweep.build } satisfies View;
