/** Durations of one Notification, milliseconds. */
export interface Timing {
  readonly settleMs: number;
  readonly errorGraceMs: number;
  /** Set if a user chose `errorGrace`. The grace then also applies to errors that no retry fixes. */
  readonly isErrorGraceChosen?: true;
  readonly notReadyDeadlineMs: number;
  readonly maxHoldMs: number;
}
