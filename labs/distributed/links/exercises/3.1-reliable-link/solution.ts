/** Carries a text, letter by letter, over a link that loses, repeats and delays messages. Both ends run this program. */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';

/** `write` comes from the application. The other two are yours to change. `number`: which letter it is, from 0. */
export type Message =
  | (Body & { readonly type: 'write'; readonly text: string })
  | (Body & { readonly type: 'data'; readonly number: number; readonly letter: string })
  | (Body & { readonly type: 'ack'; readonly number: number });

export interface LinkState {
  /** The sender's: what the application wants to be sent, and how many of its letters are acknowledged. */
  text: string;
  acknowledged: number;
  /** The receiver's: what the application there has got. It cannot be taken back. */
  delivered: string;
}

/** A message takes 100 ms, and its acknowledgement as long. */
const RESEND_MS = 250;

export default {
  init(context) {
    context.state = { text: '', acknowledged: 0, delivered: '' };
  },
  onMessage(context, from, message) {
    const { state } = context;
    if (message.type === 'write') {
      state.text = message.text;
      sendLetter(context);
    } else if (message.type === 'data') {
      // #hole handle a letter that has arrived from `from`
      if (message.number === state.delivered.length) state.delivered += message.letter;
      context.send(from, { type: 'ack', number: message.number });
      // #end
    } else {
      // #hole handle an ack
      if (message.number !== state.acknowledged) return;
      state.acknowledged++;
      if (state.acknowledged < state.text.length) sendLetter(context);
      // #end
    }
  },
  onTimer(context, name) {
    // #hole handle the timer `name`, which you have set
    if (Number(name) === context.state.acknowledged) sendLetter(context);
    // #end
  },
} satisfies NodeProgram<LinkState, Message>;

/** Sends the first letter that is not acknowledged. */
function sendLetter(context: Context<LinkState, Message>): void {
  const { text, acknowledged: number } = context.state;
  // #hole send this letter to the receiver, context.peers[0], and be prepared for its loss
  context.send(context.peers[0], { type: 'data', number, letter: text[number] });
  context.setTimer(String(number), RESEND_MS);
  // #end
}
