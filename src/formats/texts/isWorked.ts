/** Whether a text is traffic for certain: MONITOR printed it, or somebody typed more in it than questions on the deployment. */
import { isMonitorLine } from '../replay/MonitorReader.ts';
import { PROMPT } from '../replay/prompts.ts';
import type { InputText } from './InputText.ts';

/** Questions that people ask a server about itself, and commands that redis-cli answers by itself. */
const QUESTION =
  /^(?:$|info|slowlog|cluster (?:info|nodes|slots|shards|links|myid|replicas|slaves|countkeysinslot|keyslot)|config get|sentinel|role|client|latency|memory|auth|hello|select|ping|dbsize|time|lastsave|command|acl|readonly|exit|quit|clear|help|monitor|\?)(?:\s|$)/i;

export function isWorked({ lines }: InputText): boolean {
  return lines.some((line) => {
    const typed = PROMPT.exec(line.trim())?.at(-1);
    return (typed !== undefined && !QUESTION.test(typed.trim())) || isMonitorLine(line);
  });
}
