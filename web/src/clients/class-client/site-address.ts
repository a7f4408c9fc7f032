// The address at which other devices reach this site.

/** What GET /assignments/address returns. */
export interface SiteAddress {
  /** "" if only the server's own computer can reach it. */
  readonly address: string;
  /** The address is in a private network. */
  readonly near: boolean;
}

/** Falls back to this page's address if the server doesn't answer. */
export async function siteAddress(): Promise<SiteAddress> {
  try {
    return (await (await fetch("/assignments/address")).json()) as SiteAddress;
  } catch {
    return { address: location.origin, near: false };
  }
}

export const publicUrl = (site: SiteAddress, path: string): string => new URL(path, site.address || location.origin).href;
