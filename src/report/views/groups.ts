/** The groups of CPUs that the latencies alone show, checked against the reported topology. */
import { bestMatrix } from '../../results/values/best-matrix.ts';
import { groupsResult } from '../charts/groups-result.ts';
import { noChart, type View } from '../charts/view.ts';

export default {
  name: 'groups',
  title: 'Topology inferred from the latencies',
  build({ machine }, _section, { rows }) {
    const pairs = bestMatrix(rows.map(({ cell }) => cell));
    return pairs.length === 0
      ? noChart('no case has latencies of pairs of CPUs')
      : groupsResult(pairs, machine.topology);
  },
} satisfies View;
