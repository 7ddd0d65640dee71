/** The number of notes that are shown for one message. The rest are counted. */
const shownMax = 3;

/** The note for a message that was delivered, but not to all its commits or pull requests. Absent if `notes` is empty. */
export function joinDeliveryNotes(notes: readonly string[]): { readonly remark?: string } {
  if (notes.length === 0) return {};
  const more = notes.length > shownMax ? [`and ${notes.length - shownMax} more`] : [];
  return { remark: [...notes.slice(0, shownMax), ...more].join("; ") };
}
