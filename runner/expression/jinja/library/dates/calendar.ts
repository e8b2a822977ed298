// A `wall` date has the date and the time of a wall clock in its UTC fields.

const dayMs = 86_400_000

export const dayNames = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')
export const monthNames =
  'January February March April May June July August September October November December'.split(' ')

/** Unlike `Date.UTC`, this keeps years below 100. Months start at 1, and surplus days carry over. */
export const midnight = (year: number, month: number, day: number): Date =>
  new Date(new Date(0).setUTCFullYear(year, month - 1, day))

/** From 0 for 1 January. */
export const dayOfYear = (wall: Date): number =>
  Math.floor((wall.getTime() - midnight(wall.getUTCFullYear(), 1, 1).getTime()) / dayMs)

/** From 0 for Monday. */
export const weekday = (wall: Date): number => (wall.getUTCDay() + 6) % 7

/** An ISO week belongs to the year of its Thursday. */
export function isoWeek(wall: Date): { readonly year: number; readonly week: number } {
  const thursday = new Date(wall.getTime() + (3 - weekday(wall)) * dayMs)
  return { year: thursday.getUTCFullYear(), week: Math.floor(dayOfYear(thursday) / 7) + 1 }
}

/** Returns the Unix time at which the controller's clock shows `wall`. */
export const localEpoch = (wall: Date): number =>
  Math.floor(Date.parse(wall.toISOString().slice(0, -1)) / 1000)
