/**
 * Returns an English error message if a directive's value is invalid, or null if it is valid.
 *
 * @param file all directives of the sentinel.conf that contains it; omitted for a redis.conf
 */
export type DirectiveValidator = (name: string, value: string, file?: Directives) => string | null;

export type Directives = Readonly<Record<string, string>>;
