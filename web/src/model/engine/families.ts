// The table of protocols that belong to a family. Only code that loads on demand reads it.

/** The module of a protocol's family; undefined if it belongs to none. */
export function familyModuleOf(protocol: string): string | undefined {
  const table = JSON.parse(__MODULE_OF__) as Readonly<Record<string, string>>;
  // hasOwn, because the user might type a name such as "constructor".
  return Object.hasOwn(table, protocol) ? table[protocol] : undefined;
}
