import port from '../../../bench/peers/post-message.ts';
import { faulty } from './_faulty.ts';

export default faulty(port, (message) => [{ ...(message as object), level: 'warn' }]);
