// Times, sizes and numbers in the language of the reader.

import { language, t } from './words.js';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

const locale = () => (language() === 'zh' ? 'zh-CN' : 'en-GB');

export const number = (value, options) => value.toLocaleString(locale(), options);

/// The time of day, with the date if it is not today's.
export function clock(millis) {
  const time = new Date(millis);
  const today = time.toDateString() === new Date().toDateString();
  return today ? time.toLocaleTimeString(locale(), { hour12: false }) : time.toLocaleString(locale(), { hour12: false });
}

export const timeOfDay = (millis, withSeconds) =>
  new Date(millis).toLocaleTimeString(locale(), { hourCycle: 'h23', timeStyle: withSeconds ? 'medium' : 'short' });

export function latency(seconds) {
  const [scaled, unit] = seconds < 0.001 ? [seconds * 1e6, 'µs'] : seconds < 1 ? [seconds * 1e3, 'ms'] : [seconds, 's'];
  return `${+scaled.toPrecision(3)} ${unit}`;
}

/// The two largest units: `2 d 3 h`, `4 min 5 s`, `0.3 s`.
export function duration(millis) {
  if (millis < 10 * SECOND) {
    return t('{count} s', { count: +(millis / SECOND).toPrecision(millis < SECOND ? 1 : 2) });
  }
  const parts = [
    ['{count} d', Math.floor(millis / DAY)],
    ['{count} h', Math.floor(millis / HOUR) % 24],
    ['{count} min', Math.floor(millis / MINUTE) % 60],
    ['{count} s', Math.floor(millis / SECOND) % 60],
  ];
  const first = parts.findIndex(([, count]) => count > 0);
  return parts.slice(first, first + 2).filter(([, count]) => count > 0).map(([unit, count]) => t(unit, { count })).join(' ');
}

export function size(bytes) {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${+(bytes / 1024 ** unit).toPrecision(3)} ${UNITS[unit]}`;
}
