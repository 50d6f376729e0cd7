/** Recognizes the proxies that lead clients to the servers. The twin has none, and its clients connect directly. */
import type { Place } from '../../../model/formats/yaml/Place.ts';
import type { Fact } from '../texts/TextReading.ts';
import { problemAt } from './problemAt.ts';

/** Matches the images of the proxies that are usual in front of Redis. */
export const USUAL_PROXY =
  /haproxy(?![\w-]{0,20}(?:ingress|exporter))|twemproxy|nutcracker|predixy|(?:redis|valkey|sentinel)[-_](?:cluster[-_])?proxy/;
/** Matches the images of proxies that usually serve HTTP, so that only their configuration shows a server behind them. */
export const GENERAL_PROXY =
  /(?:^|\/)(?:nginx|openresty|envoy|traefik|socat)(?:-\w+)?(?:[:@][^/]*)?$/;
export const NAMES_SERVER = /redis|valkey|\b2?6379\b/i;
/** Matches a server's port, HAProxy's health checks, Envoy's filter, and twemproxy's switch. */
export const PROXIES_SERVER =
  /:2?6379\b|port_value: *2?6379\b|role:master|redis-check|redis_proxy|^ +redis: true/m;

export function unknownProxy(name: string, at: Place, isSingle = false): Fact {
  return problemAt('warning', 'unknownProxy', name, at, {
    name,
    variant: isSingle ? 'single' : '',
  });
}
