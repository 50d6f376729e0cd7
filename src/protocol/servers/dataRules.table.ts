/** How the newer servers differ from Redis 7.0 in data commands, scripts and data files. */
import { BOTH, REDIS, VALKEY, type RuleTable } from './RuleTable.ts';

export const DATA_RULES = {
  // Hash field expiry
  /** Fields of a hash can have an expiry time. */
  hashFieldExpiry: BOTH,
  /** A master deletes an expired field when a command reads it. Valkey only hides the field. */
  lazyFieldExpiry: REDIS,
  /** A small hash keeps field expiry times in its listpack (`listpackex`). */
  packedFieldExpiry: REDIS,
  /** The options of field expiry commands may follow the list of fields. */
  fieldOptionsInAnyOrder: REDIS,
  /** Expired fields are propagated in one HDEL, and past expiry times are announced as expiry. */
  batchedFieldExpiry: VALKEY,
  /** HINCRBYFLOAT is propagated as HSETEX with KEEPTTL. */
  incrementsPropagateKeepTtl: REDIS,
  /** Field writes are propagated with their result, so they do not depend on what has expired. */
  fieldWritesPropagateResult: VALKEY,

  // Numbers and encodings
  /** Doubles are printed with the fewest digits, as in `0.1`. */
  shortestDoubles: BOTH,
  /** Small sets and lists have the encoding `listpack`. */
  listpackSetsAndLists: BOTH,
  /** Keys do not share the objects of small integers. */
  unsharedIntegers: BOTH,

  // Data files
  /** Files have the signature REDIS0014. */
  rdbVersion14: REDIS,
  /** Files have the signature VALKEY080. */
  rdbVersion80: VALKEY,
  // Strings and keys
  /** SET has the option IFEQ. */
  setIfEqual: BOTH,
  /** SET also has IFNE, IFDEQ and IFDNE. */
  digestComparisons: REDIS,
  /** SET with an expiry time in the past deletes the key instead of storing it. */
  setSkipsExpiredValue: BOTH,
  /** SET with PXAT is propagated with all its options. */
  setPropagatesPxatUnchanged: BOTH,
  /** A key that a command deletes because of a past expiry time counts as expired. */
  pastExpiryCountsAsExpired: VALKEY,
  /** MSETEX has Redis's error texts, order of events and propagation, rather than Valkey's. */
  redisMsetex: REDIS,
  /** HSCAN has the option NOVALUES. */
  scanWithoutValues: BOTH,
  /** ZSCAN has the option NOSCORES. */
  scanWithoutScores: VALKEY,
  /** SPOP with a count is propagated as one SREM for each 1024 members. */
  batchedSpop: BOTH,
  /** SPOP and RESTORE propagate a deletion as UNLINK if `lazyfree-lazy-server-del` is on. */
  serverDeletionsMayUnlink: BOTH,
  /** GETDEL is always propagated as DEL. */
  getdelPropagatesDel: BOTH,
  // Streams
  /** A consumer is seen at every attempt to read or claim, and active only when it gets an entry. */
  consumerActiveTime: BOTH,
  /** XREADGROUP always propagates the group's position and its count of entries read. */
  propagatesGroupPosition: BOTH,
  /** The XCLAIM that propagates a delivery carries the group's position before the command. */
  claimsCarryOldPosition: REDIS,
  /** XREADGROUP propagates a new consumer after the read, unless an XCLAIM has created it. */
  propagatesIdleConsumers: REDIS,
  /** A group's lag takes account of entries that were trimmed or deleted before it read them. */
  revisedGroupLag: BOTH,
  /** The lag of a group that is behind the first entry is the stream's length. */
  lagLimitedToLength: REDIS,
  /** XGROUP limits ENTRIESREAD to the number of entries that were ever added. */
  clampsEntriesRead: REDIS,
  /** XINFO STREAM reports idempotent producers and entries released by XNACK. */
  streamProducerInfo: REDIS,
  /** XSETID rejects an ID below that of a deleted entry. */
  xsetidChecksDeletedId: BOTH,
  /** XREAD accepts the ID `+` for the last entry. */
  xreadLastEntry: BOTH,
  /** `+` means the last entry that exists, rather than the last ID that was assigned. */
  lastEntrySkipsDeleted: REDIS,
  /** A blocked XREAD or XREADGROUP is answered as if it had been sent again. */
  blockedReadsRunAgain: BOTH,

  // Scripts and transactions
  /** Scripts may use BLOCK in XREAD and XREADGROUP, which then does not block. */
  scriptsMayPassBlock: BOTH,
  /** Errors of scripts have Valkey's wording, and scripts have the global `server`. */
  valkeyScripting: VALKEY,
  /** Scripts have the function `os.clock`. */
  scriptClock: BOTH,
  /** Lua hashes strings with MurmurHash3, which changes the order of `pairs`. */
  luaMurmurHash: VALKEY,
  /** An array reply becomes a Lua table of its full size, which changes `#` if it contains nil. */
  presizedReplyTables: VALKEY,
  /** The error for a command that is not allowed in a transaction names the command. */
  namesCommandInMultiError: VALKEY,
  /** No SELECT is propagated before MULTI; it follows inside the transaction. */
  selectInsideMulti: BOTH,

  // Arguments and errors
  /** Scores and coordinates cannot be hexadecimal, and range bounds cannot begin with a space. */
  decimalDoublesOnly: VALKEY,
  /** SORT parses its weights as strictly as scores are parsed. */
  strictSortScores: BOTH,
  /** BITCOUNT and BITPOS check their range even if the key is missing. */
  bitRangeCheckedFirst: BOTH,
  /** The end of the range is optional in BITCOUNT. */
  bitcountWithoutEnd: VALKEY,
  /** A zero byte does not end the type argument of BITFIELD. */
  binarySafeFieldTypes: VALKEY,
  /** LSET cuts its index to 32 bits. */
  lsetTruncatesIndex: BOTH,
  /** In a large sorted set, a negative offset of LIMIT counts from the end of the range. */
  negativeOffsetCountsBack: VALKEY,
  /** An opening parenthesis inside an ACL selector does not start another selector. */
  selectorsDoNotRestart: BOTH,
  /** GETEX checks its expiry time even if the key is missing. */
  getexChecksTimeFirst: VALKEY,
  /** A timeout, an LREM count or an LPOS rank that would overflow is rejected as out of range. */
  rejectsOverflowingArguments: BOTH,
  /** A SCAN cursor cannot be empty or negative, and may begin with spaces. */
  strictCursors: BOTH,
  /** SCAN rejects an unknown TYPE. */
  scanChecksType: VALKEY,
  /** ZADD chooses the encoding from all its members before it adds the first. */
  zaddConvertsFirst: VALKEY,
  /** Coordinates are printed like other doubles. */
  shortestCoordinates: REDIS,
  /** The errors of GEOSEARCH name a missing member, and mention BYPOLYGON. */
  polygonSearchErrors: VALKEY,
  /** The error for an unknown command without arguments does not mention arguments. */
  shortUnknownCommand: REDIS,

  /** With `acllog-max-len 0`, any denial empties the ACL log, even one that repeats an entry. */
  zeroLengthEmptiesAclLog: BOTH,
  /** The error for a missing ACL file does not name the product. */
  aclFileErrorOmitsProduct: VALKEY,
  /** `notify-keyspace-events` accepts the event classes of Redis 8. */
  newerEventClasses: REDIS,

  // Routing in a cluster
  /** CLUSTER KEYSLOT, READONLY and READWRITE are accepted without Cluster. */
  keyslotWithoutCluster: VALKEY,
  /** Keys of several slots are rejected before the first slot's owner is looked up. */
  crossSlotCheckedFirst: BOTH,
  /** A script's routing error says whether slots differ, are unassigned or are being migrated. */
  detailedScriptRouting: REDIS,
  /** Scripts run in a built-in module, which MODULE LIST and HELLO name. */
  builtInLuaModule: VALKEY,
  /** Valkey 9.1.0 finds no keys in MSETEX, so any node executes it. */
  msetexIsNotRouted: VALKEY,
  /** SUNSUBSCRIBE is never redirected. */
  sunsubscribeIsNotRouted: REDIS,
  /** EXEC of a transaction that has already failed is not checked for its slots. */
  failedExecIsNotRouted: VALKEY,
  /** SORT may use BY and GET patterns whose hash tag has the slot of the sorted key. */
  sortPatternsInCluster: BOTH,
  /** COPY and DEBUG HTSTATS know that a cluster node has only one database. */
  clusterHasOneDatabase: BOTH,
  /** SELECT and MOVE are allowed in a cluster, within the databases that it has. */
  clusterDatabaseCommands: VALKEY,
  /** CLUSTER MEET has its own errors for ports that are out of range. */
  meetChecksPortRange: VALKEY,
  /** The errors of CLUSTER MEET for a port that is not a number do not mention TCP. */
  meetErrorsOmitTcp: BOTH,
} satisfies RuleTable;
