// URLs that an exported page forwards to another one.

/** The parameters that have one page per value, in order of precedence. */
export type Variants = readonly {
  readonly name: string;
  /** The URL path of each value's page. */
  readonly pages: Readonly<Record<string, string>>;
  /** Where an unknown value leads. Without this, it is ignored. */
  readonly unknown?: string;
}[];

/** Returns the URL of the page that was exported for a query such as ?way=new, if there is one. */
export function variantOf(url: URL, variants: Variants): string | undefined {
  for (const { name, pages, unknown } of variants) {
    const value = url.searchParams.get(name);
    const page = value && (Object.hasOwn(pages, value) ? pages[value] : unknown);
    if (page) return page + url.hash;
  }
  return undefined;
}

/** Returns the URL with its # restored, if another program has escaped that as %23. The server does this in fragment.go. */
export function restoredFragment({ origin, pathname, search }: URL): string | undefined {
  const inPath = /^(.*?)%(?:25)*23(.*)$/.exec(pathname);
  if (inPath) return `${origin}${inPath[1]}${search}#${inPath[2]?.replace(/\/$/, "")}`;
  const inQuery = /^(.*?)%(?:25)*23([0-9]{1,4}\.[\w-].*)$/.exec(search);
  return inQuery ? `${origin}${pathname}${inQuery[1]}#${inQuery[2]}` : undefined;
}
