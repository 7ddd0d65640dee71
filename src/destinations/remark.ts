/** The number of remarks that are shown for one message. The rest are counted. */
const shownMax = 3;

/** The `remark` for a message that was delivered, but not to all of its places. Absent if `remarks` is empty. */
export function remarkOf(remarks: readonly string[]): { readonly remark?: string } {
  if (remarks.length === 0) return {};
  const more = remarks.length > shownMax ? [`and ${remarks.length - shownMax} more`] : [];
  return { remark: [...remarks.slice(0, shownMax), ...more].join("; ") };
}
