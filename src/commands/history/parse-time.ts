import { type TerminalView, formatZonedTime } from "../terminal/view.ts";

type Clock = Pick<TerminalView, "now" | "offsetAt">;

const minuteMs = 60_000;
const dayMs = 86_400_000;
const unitsMs: Readonly<Record<string, number>> = { w: 7 * dayMs, d: dayMs, h: 3_600_000, m: minuteMs, s: 1_000 };
const amountPattern = /(\d+(?:\.\d+)?|an? )\s*(weeks?|w|days?|d|hours?|hrs?|h|minutes?|mins?|m|seconds?|secs?|s)(?![a-z])[ ,]*/g;
const dateTimePattern =
  /^(\d{4}-\d\d-\d\d|today|yesterday)?(?:(?:^|t|,? |(?<=[a-z]) at )(\d\d?):(\d\d)(?::(\d\d)([.,]\d+)?)? ?(am|pm)?)? ?(z|utc|gmt)? ?(?:([+-])(\d\d?):?(\d\d)?)?$/;

/** Parses a past time as people type it. Without a zone it is the user's local time, and a date without a time means midnight. */
export function parsePastTime(input: string, clock: Clock): { readonly ms: number } | { readonly problem: string } {
  const text = input.trim().toLowerCase().replaceAll(/\s+/g, " ").slice(0, 100);
  const ms = parseRelativeTime(text, clock.now) ?? parseUnixTime(text) ?? parseCalendarTime(text, clock) ?? parseToolTime(text);
  if (ms === null || !(ms >= 0)) {
    const forms = "'2h ago', 14:30, 'yesterday 14:30', '2026-11-23 14:30' or 2026-11-23T14:30:00Z";
    return {
      problem: `is not a valid time. Use a format such as ${forms}. The time zone can be Z, UTC, or an offset such as +01:00.`,
    };
  }
  return ms > clock.now
    ? { problem: `is in the future: it is now ${formatZonedTime(clock.now, clock)}. Check the time zone.` }
    : { ms };
}

/** `2h ago`, `1 hour 30 minutes ago`, and `2h` as in `kubectl logs --since`. */
function parseRelativeTime(text: string, now: number): number | null {
  if (text === "now") return now;
  const interval = text.replace(/^(now)?-| ago$/, "");
  if (interval === "" || interval.replaceAll(amountPattern, "") !== "") return null;
  const parts = [...interval.matchAll(amountPattern)];
  return parts.reduce(
    (ms, [, count = "", unit = ""]) => ms - (count.startsWith("a") ? 1 : Number(count)) * (unitsMs[unit[0] ?? ""] ?? 0),
    now,
  );
}

/** Seconds as `date +%s` prints them, or milliseconds as in a Grafana URL. */
function parseUnixTime(text: string): number | null {
  const [, seconds, milliseconds = "000"] = /^@?(\d{10})(\d{3})?$/.exec(text) ?? [];
  return seconds === undefined ? null : Number(seconds + milliseconds);
}

function parseCalendarTime(text: string, { now, offsetAt }: Clock): number | null {
  const [, day, hours, minutes = "00", seconds = "00", fraction = "", meridiem, utc, sign, zoneHours = "0", zoneMinutes = "0"] =
    dateTimePattern.exec(text) ?? [];
  if (day === undefined && hours === undefined) return null;
  const hour = toHourOfDay(hours, meridiem);
  const explicitOffset = toOffsetMinutes(sign, Number(zoneHours), Number(zoneMinutes));
  if (hour === null || explicitOffset === null) return null;
  const offsetMs = (ms: number) => (utc === undefined && sign === undefined ? offsetAt(ms) : explicitOffset) * minuteMs;
  const parseOnDate = (date: string) => {
    const wall = `${date}T${String(hour).padStart(2, "0")}:${minutes}:${seconds}`;
    const wallMs = Date.parse(`${wall}${fraction.replace(",", ".")}Z`);
    // Date.parse accepts February 30 as a day in March.
    if (Number.isNaN(wallMs) || !new Date(wallMs).toISOString().startsWith(wall)) return null;
    // The offset depends on the instant (daylight saving time), so a first estimate of the instant is used to look it up.
    return wallMs - offsetMs(wallMs - offsetMs(wallMs));
  };
  const daysAgo = (days: number) => parseOnDate(new Date(now + offsetMs(now) - days * dayMs).toISOString().slice(0, 10));
  if (day === "today") return daysAgo(0);
  if (day === "yesterday") return daysAgo(1);
  if (day !== undefined) return parseOnDate(day);
  // A time without a date means its most recent occurrence.
  return (daysAgo(0) ?? now) > now ? daysAgo(1) : daysAgo(0);
}

/** The hour on a 24-hour clock. `meridiem` is "am" or "pm", if one was typed. null for an hour such as 13 pm. */
function toHourOfDay(hours: string | undefined, meridiem: string | undefined): number | null {
  if (meridiem === undefined) return Number(hours ?? 0);
  if (Number(hours) > 12) return null;
  return (Number(hours) % 12) + (meridiem === "pm" ? 12 : 0);
}

/** A zone's offset from UTC, such as -210 for -03:30. null if it is out of range. */
function toOffsetMinutes(sign: string | undefined, hours: number, minutes: number): number | null {
  if (hours > 14 || minutes > 59) return null;
  return (sign === "-" ? -1 : 1) * (hours * 60 + minutes);
}

/** What `git log`, `date -u` and mail headers print. Date.parse accepts almost any text, so the format is checked first. */
function parseToolTime(text: string): number | null {
  const isKnownFormat =
    /^[a-z]{3},? ([a-z]{3} \d\d?|\d\d? [a-z]{3} \d{4}) \d\d:\d\d:\d\d (utc \d{4}|(\d{4} )?(gmt|utc|[+-]\d{4}))$/.test(text);
  return isKnownFormat ? Date.parse(text) : null;
}
