import channel from '../../../bench/objects/_channel.ts';
import { faulty } from './_faulty.ts';

export default faulty(channel, (message, nth) => (nth === 3 ? [message, message] : [message]));
