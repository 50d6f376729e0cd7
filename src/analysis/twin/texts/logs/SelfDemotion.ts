/**
 * Follows a master that a Sentinel also lists as a replica. The Sentinel sees that "replica" report the
 * role of a master, and tells it to replicate from the master's address, which is its own.
 *
 * Source: redis 7.0.15, sentinel.c, sentinelRefreshInstanceInfo, sentinelCheckSubjectivelyDown.
 */
import { ownListingParams } from '../sentinelConf/ownListings.ts';
import { about, fact, type Fact } from '../TextReading.ts';
import { mayBeOneServer } from '../topology/mayBeOneServer.ts';
import { addressInDirective, isSameAddress } from '../topology/ReportedAddress.ts';
import { endedAt } from './causesInLog.ts';

const DEMOTION = /^\+(?:convert-to-slave|fix-slave-config)$/;

interface OwnEntry {
  /** `possible` is the demotion of an entry whose address may be another one of the master's. */
  readonly kind: 'listed' | 'demoted' | 'possible';
  readonly params: Fact['params'];
  readonly line: number;
  /** Whether the entry is that of the previous master, whose demotion is a normal step. */
  readonly isFormerMaster: boolean;
  isMarkedDown?: true;
  /** A reset or a restart clears the Sentinel's marks, but leaves the server's role as it is. */
  isReset?: true;
  endLine?: number;
}

export class SelfDemotion {
  readonly #name: string;
  #entry: OwnEntry | null = null;
  #formerMaster = '';

  constructor(name: string) {
    this.#name = name;
  }

  /** Both addresses have the form `host port`. */
  noteReplica(event: string, replica: string, master: string, line: number): void {
    const own = addressInDirective(replica);
    const monitored = addressInDirective(master);
    const isSame = isSameAddress(own, monitored);
    const current = this.#entry?.endLine === undefined ? this.#entry : null;
    const isCertain = current?.kind === 'demoted' && !current.isReset;
    const note = (kind: OwnEntry['kind']): void => {
      const params = ownListingParams(this.#name, monitored, own);
      this.#entry = { kind, params, line, isFormerMaster: replica === this.#formerMaster };
    };
    if (isSame && DEMOTION.test(event)) note('demoted');
    else if (isSame && event === '+slave' && !isCertain) note('listed');
    else if (DEMOTION.test(event) && mayBeOneServer(own, monitored) && !isCertain) note('possible');
  }

  /** @param more the rest of the line, which has the new role after `+role-change` */
  noteMaster(event: string, more: string, line: number): void {
    const entry = this.#entry;
    // Another Sentinel may have demoted the master before this one was reset.
    if (entry?.kind === 'listed' && entry.isReset && event === '+sdown') delete entry.endLine;
    if (entry === null || entry.endLine !== undefined) return;
    const isMasterAgain =
      event === '-sdown' || (event === '+role-change' && /(?:master|primary)$/.test(more));
    if (event === '+sdown' || event === '+odown') entry.isMarkedDown = true;
    const isUnlisted = event === '+reset-master' && entry.kind === 'listed' && !entry.isMarkedDown;
    const wasDemoted = entry.kind !== 'listed' || entry.isReset;
    if (isUnlisted || (isMasterAgain && wasDemoted)) entry.endLine = line;
    if (event === '+reset-master' || event === '+monitor') entry.isReset = true;
  }

  noteSwitch(formerMaster: string, line: number): void {
    this.#formerMaster = formerMaster;
    if (this.#entry === null) return;
    this.#entry.endLine ??= line;
    delete this.#entry.isReset;
  }

  get facts(): readonly Fact[] {
    if (this.#entry === null) return [];
    const { kind, params, line, endLine, isReset, isFormerMaster, isMarkedDown } = this.#entry;
    const found = (code: string, severity: Fact['severity'], more = {}): Fact =>
      about(fact(code, { ...params, ...more }, severity), this.#name, line);
    if (kind === 'possible') {
      const isNormal = endLine !== undefined || (isFormerMaster && !isMarkedDown);
      return isNormal ? [] : [found('unknownReplicaEntry', 'warning')];
    }
    const code = kind === 'demoted' ? 'logOwnReplica' : 'logOwnListing';
    if (endLine !== undefined)
      return [endedAt(found(code, 'warning', { fix: 'logOwnEntryOver' }), endLine)];
    return [isReset ? found('unknownMasterRole', 'warning') : found(code, 'error')];
  }
}
