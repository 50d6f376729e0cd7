import type { TextOrigin } from '../../formats/texts/originOf.ts';
import type { T } from '../../i18n/translate.ts';
import { SERVER_LABELS } from '../../protocol/servers/serverNames.ts';
import { listServers } from '../labels/listServers.ts';

/** Explains which server an imported text comes from, and which profile simulates it. */
export function describeOrigin(t: T, { servers, insteadOf }: TextOrigin): string {
  if (insteadOf !== null)
    return t('setup.originNearest', { given: insteadOf, server: SERVER_LABELS[servers[0]] });
  return t('setup.origin', { servers: listServers(t, servers) });
}
