const pageItemsMax = 100;

/**
 * Throws if a list from GitHub is incomplete. Octokit returns a truncated body as a string. Treating that as an empty list would
 * wrongly suggest that we have written nothing there.
 */
export function requireCompleteList<Item>(data: readonly Item[]): readonly Item[] {
  if (!Array.isArray(data)) throw new Error("GitHub's response was truncated");
  return data;
}

/** Yields the items of a paginated list. A page is requested only when its first item is needed. */
export async function* paginate<Item>(
  pagesMax: number,
  fetchPage: (paging: { readonly per_page: number; readonly page: number }) => Promise<readonly Item[]>,
): AsyncGenerator<Item> {
  for (let page = 1; page <= pagesMax; page += 1) {
    const items = requireCompleteList(await fetchPage({ per_page: pageItemsMax, page }));
    yield* items;
    if (items.length < pageItemsMax) return;
  }
}
