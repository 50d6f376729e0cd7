/**
 * English reason why a directive cannot have a value; null = it can.
 *
 * @param file all lines of the Sentinel's file in which it stands; absent = it stands in a redis.conf
 */
export type RefuseConfig = (name: string, value: string, file?: Directives) => string | null;

export type Directives = Readonly<Record<string, string>>;
