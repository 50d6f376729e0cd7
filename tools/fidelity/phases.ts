/**
 * How each result of the experiments (a timing or a count, called a phase) was measured on the real
 * servers. The method determines the tolerance for comparing it with the simulation.
 */
import type { Reading } from './judge.ts';

const READINGS: Readonly<Record<string, Reading>> = {
  pfail_first: 'log',
  pfail_last_master: 'log',
  fail_first: 'log',
  fail_all: 'log',
  state_fail_first: 'log',
  election_sched: 'log',
  election_delay: 'log',
  election_start: 'log',
  votes_n: 'count',
  vote_first: 'log',
  vote_last: 'log',
  promoted: 'log',
  view_promoted_all: 'poll',
  state_ok_first: 'log',
  state_ok_all: 'log',
  write_ok: 'client',
  // The time from FAIL to scheduling the election is uniformly distributed over a cron tick, so the
  // median of a few runs varies by tens of ms. It therefore gets the wider tolerance of a timing
  // that was measured by polling.
  d_fail_to_sched: 'poll',
  d_start_to_won: 'log',
  elections: 'count',
  vote_denied: 'count',
  other_slots_gap: 'client',
  // Measurements of the stale-master experiment, in which a master is paused and later resumed.
  demoted_after_cont: 'client',
  clear_fail_after_cont: 'client',
  first_refusal_after_cont: 'client',
  last_stale_ack_after_cont: 'client',
  // This value only measures how long the harness waited in the real runs: max(node-timeout, 1.5
  // s).
  healthy_after_cont: 'machine',
  lost_acked_before_stop: 'count',
  lost_share: 'count',
  smart_client_gap: 'client',
  acked_by_victim_after_cont: 'machine',
  lost_acked_after_cont: 'machine',
  lost_other: 'count',
  cont: 'machine',
  // Measurements of the experiment with a master on the minority side of a partition.
  minority_pfail_majority: 'log',
  minority_state_fail: 'log',
  first_refusal: 'client',
  last_ack_minority: 'client',
  fail_flagged_majority: 'log',
  majority_write_ok: 'client',
  demoted_after_heal: 'poll',
  healthy_after_heal: 'poll',
  heal: 'machine',
  write_rate: 'machine',
  acked_after_cut: 'machine',
  lost_acked: 'machine',
  lost_window_ms: 'machine',
  lost_acked_before_cut: 'count',
  acked_after_heal_by_old: 'count',
  // Measurements of the manual failover experiment.
  reply: 'client',
  master_paused: 'log',
  offset_received: 'log',
  can_start: 'log',
  old_demoted: 'log',
  old_resync_done: 'log',
  all_views: 'poll',
  client_gap: 'client',
  client_gap_worst: 'client',
  client_first_ok_new: 'client',
  autofailovers_before: 'count',
  ok_all_after: 'poll',
  // This value only measures how long the harness waited in the real runs.
  takeover_at: 'machine',
  // Measurements of the resharding experiment. Its speed and maximum latency depend on the machine
  // that ran the real servers.
  duration: 'machine',
  ms_per_slot: 'machine',
  ops: 'machine',
  multiKeyOps: 'machine',
  MOVED: 'count',
  ASK: 'machine',
  ask_percent: 'count',
  TRYAGAIN: 'count',
  other: 'count',
  lat_p50: 'client',
  lat_p99: 'client',
  lat_max: 'machine',
  // Measurements of the replica migration experiment.
  migrate: 'log',
  d_fail_to_migrate: 'log',
  d_promoted_to_migrate: 'log',
  view_first: 'poll',
  view_all: 'poll',
  synced: 'log',
  // Measurements of the CLUSTER MEET experiment.
  meet_cmds: 'machine',
  first_node_knows_all: 'poll',
  median_node_knows_all: 'poll',
  all_know_all: 'poll',
  all_links_connected: 'poll',
  all_epochs_distinct: 'poll',
  meet_msgs_sent: 'count',
  ping_msgs_sent: 'count',
  // Measurements of the partial resync and full sync experiments.
  connect_attempts: 'count',
  resync_after_heal: 'poll',
  caught_up_after_heal: 'poll',
  partial: 'count',
  fullresync_reply: 'log',
  bgsave_start: 'log',
  recv_start: 'poll',
  load_start: 'poll',
  sync_done: 'poll',
  // Measurements of the experiment in which replicas are emptied because their master restarts
  // without data.
  replica1_empty_after_kill: 'poll',
  replica2_empty_after_kill: 'poll',
  empty_after_restart: 'poll',
  // Metrics of the replication lag experiment, based on the replica's own offset and on the offset
  // that it has acknowledged to the master.
  replica_behind_ms_med: 'poll',
  acked_behind_ms_med: 'poll',
  acked_behind_ms_max: 'poll',
  // Writes lost in the crash experiments.
  lost_ms: 'client',
  // Measurements of the experiment in which a cluster master restarts without data.
  failovers: 'count',
  keys_after_master: 'count',
  keys_after_replica: 'count',
  state_ok_at_restarted: 'log',
  first_write_ok: 'client',
  // Measurements of the Sentinel failover experiment.
  sdown_first: 'log',
  sdown_last: 'log',
  odown_first: 'log',
  try_failover_first: 'log',
  elected: 'log',
  selected_slave: 'log',
  slaveof_noone: 'log',
  wait_promotion: 'log',
  promoted_at_replica: 'log',
  reconf_sent: 'log',
  reconf_inprog: 'log',
  reconf_done: 'log',
  failover_end: 'log',
  switch_first: 'log',
  switch_last: 'log',
  tries: 'count',
  aborted: 'count',
  old_master_reattached_after_restart: 'poll',
  // Measurements of the Sentinel split-brain experiment.
  last_ack_by_old: 'client',
  convert_to_slave_after_heal: 'log',
  old_is_replica_after_heal: 'poll',
  // Measurements of the experiments that were recorded on several servers.
  d_fail_to_promoted: 'log',
  promoted_last: 'log',
  caught_up: 'poll',
};

export function readingOf(phase: string): Reading {
  return READINGS[phase] ?? 'machine';
}
