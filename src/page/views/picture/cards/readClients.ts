/** The cards of the clients: one for all of them or for the application, and one for each instance. */
import { serviceNow } from '../../../charts/failover/serviceNow.ts';
import { stalledClients } from '../../../charts/failover/stalledClients.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { onlySideOf } from '../../../../model/protocol/network/Reachability.ts';
import type { Band, CardsModel, InstanceModel } from './CardsModel.ts';
import { describeActivity, describeApplication, hasOnlyWorkers } from './describeApplication.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { readMap } from './readMap.ts';
import { describeUnserved } from './readLoad.ts';

type ClientsModel = Pick<CardsModel, 'clients' | 'instances' | 'hasApplication'>;

export const NO_CLIENTS: ClientsModel = { clients: [], instances: [], hasApplication: false };
const NO_POWER = say('cards.powerCut', 'failed');
const PAUSED = say('cards.paused', 'warning');

export function readClients(moment: CardsMoment, bands: readonly Band[]): ClientsModel {
  const { clients, application, externalConnections } = moment.summary;
  if (clients.clients === 0 && externalConnections === undefined && !application) return NO_CLIENTS;
  const instances = moment.instances.map((instance) => readInstance(moment, bands, instance));
  const isPaused = instances.every((one) => one.isPaused);
  if (application)
    return { clients: describeApplication(application, isPaused), instances, hasApplication: true };
  return {
    clients: instances.length > 1 ? [] : describeClients(moment),
    instances,
    hasApplication: false,
  };
}

function readInstance(
  moment: CardsMoment,
  bands: readonly Band[],
  instance: number,
): InstanceModel {
  const isPaused = moment.isInstancePaused(instance);
  const sides = bands.map(({ nodes }) => nodes);
  const band = onlySideOf(moment.network, sides, instance);
  const { clients } = moment.summary;
  const count = clients.instances?.[instance]?.clients ?? clients.clients;
  const common = { isPaused, band, count, map: readMap(moment, instance) };
  if (moment.instances.length === 1) return { ...common, phrases: [] };
  const site = clients.sites?.[instance];
  const name = say(
    moment.summary.application ? 'cards.applicationInstance' : 'cards.instance',
    'strong',
    { number: instance + 1 },
  );
  return {
    ...common,
    phrases: [
      name,
      isPaused ? PAUSED : describeInstance(moment, instance),
      ...(site === undefined ? [] : [say('cards.inSite', 'quiet', { number: site })]),
    ],
  };
}

function describeInstance(moment: CardsMoment, instance: number): Phrase {
  const { summary } = moment;
  const { application, availability, clients } = summary;
  if (moment.isInstancePoweredOff(instance)) return NO_POWER;
  if (application !== undefined) {
    const { succeeded = 0, failed = 0 } = application.instances[instance] ?? {};
    const counts = { ok: formatInteger(succeeded), failed: formatInteger(failed) };
    return (
      describeActivity(application.instances[instance]) ??
      (hasOnlyWorkers(application)
        ? say('cards.instanceRunning', 'quiet')
        : say(failed > 0 ? 'cards.instanceFailed' : 'cards.instanceOk', 'quiet', counts))
    );
  }
  const services = serviceNow(summary);
  const failing = availability.failingByInstance?.[instance] ?? [];
  if (failing.some((shard) => services[shard] === 'failing'))
    return say(`cards.instanceFails_${availability.judgedBy}`, 'failed');
  return sayCount('cards.rate', 'quiet', clients.instances?.[instance]?.okPerSecond ?? 0);
}

function describeClients(moment: CardsMoment): readonly Phrase[] {
  const { clients, externalConnections } = moment.summary;
  const { traffic } = clients;
  const count = traffic
    ? sayCount('cards.offered', 'strong', traffic.offered)
    : clients.clients > 0
      ? sayCount('cards.clients', 'strong', clients.clients + (externalConnections ?? 0))
      : sayCount('cards.connections', 'strong', externalConnections ?? 0);
  if (moment.isInstancePaused(0)) return [count, PAUSED];
  if (moment.isInstancePoweredOff(0)) return [count, NO_POWER];
  const failure = describeFailure(moment) ?? (traffic ? describeUnserved(traffic) : null);
  if (failure !== null) return [count, failure];
  if (clients.masters.some(({ isSearching }) => isSearching))
    return [count, say('cards.searching', 'warning')];
  // The rate is that of the last full second, so it is still 0 just after a start or an outage.
  return clients.okPerSecond > 0 && clients.clients > 0 && traffic === undefined
    ? [count, sayCount('cards.rate', 'quiet', clients.okPerSecond)]
    : [count];
}

function describeFailure({ summary }: CardsMoment): Phrase | null {
  const { judgedBy, outages } = summary.availability;
  const services = serviceNow(summary);
  if (!services.includes('failing')) return null;
  // A shard that is still starting has no outage, but its commands fail too.
  const failing = services.flatMap((one, shard) =>
    one === 'failing' || one === 'starting' ? shard : [],
  );
  const { extent, shard: partial = -1 } = outages.find((one) => one.extent !== undefined) ?? {};
  if (extent !== undefined) {
    const about = {
      name: summary.shards[partial]?.letter,
      slots: formatInteger(extent.slots),
      all: formatInteger(extent.all),
    };
    return say(
      `cards.${failing.length > 1 ? 'failSome' : 'failSlots'}_${judgedBy}`,
      'failed',
      about,
    );
  }
  if (services.length === 1) return say(`cards.fail_${judgedBy}`, 'failed');
  if (!services.includes('served')) return say(`cards.failAll_${judgedBy}`, 'failed');
  const letters = failing.map((shard) => summary.shards[shard]?.letter);
  if (letters.length > 1)
    return say(`cards.failMany_${judgedBy}`, 'failed', { many: letters.length });
  if (judgedBy === 'writes' && summary.slots && stalledClients(summary.clients) !== null)
    return say('cards.stalled', 'failed', { name: letters[0] });
  return say(`cards.failOne_${judgedBy}`, 'failed', { name: letters[0] });
}
