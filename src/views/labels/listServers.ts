import type { T } from '../../i18n/translate.ts';
import { SERVER_LABELS, type ServerName } from '../../protocol/servers/serverNames.ts';

/** Names servers in a sentence: `Redis 8.8 and Valkey 9.1`. */
export function listServers(t: T, servers: readonly ServerName[]): string {
  return servers.map((server) => SERVER_LABELS[server]).join(t('topbar.serverAnd'));
}
