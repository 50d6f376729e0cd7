/**
 * The fast path of `expectedHeartbeat.ts` for a link without sockets: a full loop iteration of a
 * quiet, sleeping server.
 */
import type { Host } from '../../kernel/Host.ts';
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { machineProfile } from '../../server/MachineProfile.ts';
import type { ServerState } from '../../server/ServerState.ts';
import {
  cellOf,
  countMessage,
  NEAR,
  Near,
  NOBODY,
  noteHeard,
  notePong,
  Traffic,
} from '../BusTable.ts';
import { clusterOf } from '../ClusterState.ts';
import { headerNote } from '../knownHeaders.ts';
import { MessageType } from '../message.ts';
import { latestSecond } from '../processGossipSection.ts';
import { Beat, BEAT_TIMES, BEAT_WORDS, BeatTime, type Voice } from './Beats.ts';
import { believeAges } from './readBeat.ts';
import { answerAtRest, launchBeat } from './sendBeat.ts';
import { writeBeat } from './writeBeat.ts';

/** @returns false, without changing anything, if the fast path does not apply */
export function hearQuietly(
  world: World,
  server: ServerState,
  process: Process,
  beat: number,
): boolean {
  const { bus, nowUs } = world;
  const { beats } = world.resting;
  const cluster = clusterOf(server);
  const profile = machineProfile(server.machine);
  const voice = beats.voices[beat] as Voice;
  const cell = cellOf(bus, server.process, voice.sender);
  const row = beat * BEAT_WORDS;
  if (bus.near[cell * NEAR + Near.heard] !== headerNote(cluster, voice)) return false;
  if (beats.words[row + Beat.isPlain] !== 1 || profile.wakeJitterUs > 0) return false;
  if (cluster.elsewhere > 0) return false;
  const type = beats.words[row + Beat.type] as number;
  const isPing = type === MessageType.ping;
  world.cause = beats.words[row + Beat.cause] as number;
  const pong = isPing ? writeBeat(world, server, cluster) : beat;
  if (pong === NOBODY) return false;
  server.loopStartUs = nowUs;
  server.cpuUs = profile.wakeUs + profile.readUs + profile.busPacketUs;
  countMessage(bus, server.process, type, Traffic.received);
  const clockUs = world.startWallUs + (world.hosts[process.host] as Host).wallOffsetUs + nowUs;
  const heardMs = Math.floor((clockUs + Math.ceil(server.cpuUs)) / 1000);
  noteHeard(bus, cell, heardMs, beats.times[beat * BEAT_TIMES + BeatTime.offset] as number);
  if (isPing) answerAtRest(world, server, beat, pong);
  else {
    bus.outLink[cell] = beats.words[row + Beat.link] as number;
    notePong(bus, cell, heardMs);
  }
  believeAges(world, server.process, beat, latestSecond(bus, clockUs + Math.ceil(server.cpuUs)));
  if (isPing) server.cpuUs += profile.writeUs;
  const endUs = nowUs + Math.ceil(server.cpuUs);
  if (isPing) launchBeat(world, server.process, pong, endUs);
  beats.giveBack(beat);
  server.stats.cpuUs += server.cpuUs;
  server.sleptUs = endUs;
  process.busyUntilUs = endUs > nowUs ? endUs : nowUs + 1;
  return true;
}
