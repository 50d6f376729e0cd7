/** Replies, logs and wrapped texts for the fuzzer to damage. `¤` marks the place for a password. */
const A = 'a'.repeat(40);
const B = 'b'.repeat(40);
const LOGGED = '1:X 01 Jan 2024 10:00:00.000 #';

export const PLAIN_TEXTS: readonly string[] = [
  `${A} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383 [1->-${B}]\n${B} 10.0.0.2:6379@16379 slave ${A} 0 0 1 connected\n`,
  `M: ${A} 10.0.0.1:6379\n   slots:[0-16383] (16384 slots) master\nS: ${B} 10.0.0.2:6379\n   replicates ${A}\n[WARNING] Node 10.0.0.1:6379 has slots in migrating state 1,2.\n`,
  `1) 1) (integer) 0\n   2) (integer) 16383\n   3) 1) "10.0.0.1"\n      2) (integer) 6379\n      3) "${A}"\n`,
  '10.0.0.1:6379> info\nredis_version:7.0.15\nrole:master\nconnected_slaves:1\nslave0:ip=10.0.0.2,port=6379,state=online\n10.0.0.2:6379> info\nrole:slave\nmaster_host:10.0.0.1\nmaster_port:6379\nmaster_link_status:down\n',
  'sentinel_masters:1\nmaster0:name=m,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3\n',
  '[["name","m","ip","10.0.0.1","port","6379",\n"flags","master,s_down","quorum","2","num-slaves","2"],\n["name","r","ip","10.0.0.2","port","6379","flags","slave"]]\n',
  `${LOGGED} +monitor master m 10.0.0.1 6379 quorum 2\n${LOGGED} +sdown slave 10.0.0.2:6379 10.0.0.2 6379 @ m 10.0.0.1 6379\n${LOGGED} -failover-abort-no-good-slave master m 10.0.0.1 6379\n`,
  `redis-1  | ${LOGGED} Unable to AUTH to MASTER: -WRONGPASS\nredis-1  | ${LOGGED} Failover auth denied to ${A} (): its master is up\n`,
  '1) 1) (integer) 1\n   2) (integer) 1700000000\n   3) (integer) 20000\n   4) 1) "KEYS"\n      2) "*"\n',
  'Our settings:\n```\nport 6379\n¤d\n```\nand\n```\nsentinel monitor m 10.0.0.1 6379 2\nsentinel known-replica m 10.0.0.2 6379\n```\n',
  'Name: cache\nData\n====\nredis.conf:\n----\nappendonly yes\n¤d\nEvents: <none>\n',
  '$ docker run --name cache redis:7.0 redis-server \\\n  --port 7000 ¤o\n$ redis-server --replicaof 10.0.0.1 7000\n',
];
