/** The transport to a simulation in the caller's own process. */
import { controlCommandData, refusalText } from '../control/runControlCommand.ts';
import { textOf } from '../control/bytes.ts';
import { ControlRefusal } from '../control/ControlContext.ts';
import { captureIncident } from '../explain/ExplainedIncident.ts';
import { loadTwin } from '../files/loadTwin.ts';
import { passwordsOf } from '../livePasswords.ts';
import { OpenBridge } from '../OpenBridge.ts';
import { parseOptions } from '../parseOptions.ts';
import { nextRound } from '../realTime.ts';
import { readFileFacts } from './fileFacts.ts';
import { rememberPasswords } from './testPasswords.ts';
import type { Transport } from './Transport.ts';

export async function inProcessTransport(flags: readonly string[]): Promise<Transport> {
  const parsed = parseOptions(flags);
  if (!('options' in parsed)) throw new Error('text' in parsed ? parsed.text : 'no options');
  const options = parsed.kind === 'files' ? await loadTwin(parsed.options) : parsed.options;
  const log = (text: string): void => console.error(`slotscope: ${text}`);
  const bridge = await OpenBridge.open(options, { log, isInTestProcess: true });
  const { context, controlPort, pageUrl } = bridge;
  rememberPasswords(context.act(passwordsOf));
  return {
    controlPort,
    pageUrl,
    files: 'twin' in options ? context.act((live) => readFileFacts(live, options)) : null,
    async control(words) {
      // Deliver earlier client traffic before the command runs, and deliver its effects on clients
      // before returning.
      await bridge.exchange();
      try {
        const answer = await controlCommandData(context, words);
        await bridge.exchange();
        return answer;
      } catch (thrown) {
        throw thrown instanceof ControlRefusal
          ? new Error(textOf(refusalText(context, thrown)))
          : thrown;
      }
    },
    useTimers: (advance) => void (bridge.time.advanceTimers = advance),
    async close() {
      bridge.close();
      rememberPasswords(context.act(passwordsOf));
      await nextRound();
      return () => ({
        report: controlCommandData(context, ['REPORT']) as string,
        incident: context.act(captureIncident),
      });
    },
  };
}
