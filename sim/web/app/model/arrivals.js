// The records that a group has received or skipped, in a run with `pictures`.

/**
 * @typedef {object} Arrival
 * @property {number} box An index into Pictures.boxes.
 * @property {string} mark As in `arrivals`. Data of earlier releases has only a count, such as "2 times".
 * @property {boolean} pending The group has received the record, but has not processed it.
 */

/**
 * Data of earlier releases has the received records only by partition.
 * @param {Pictures} pictures
 */
export const hasArrivalOrder = pictures => Boolean(pictures.steps[0].arrivals);

/**
 * The records up to a picture, in the order of arrival.
 * @param {Pictures} pictures @param {number} index @param {string} group @param {string[]} partitions
 * @returns {Arrival[]}
 */
export function arrivalsOf(pictures, index, group, partitions) {
  const received = pictures.steps[index].partitions.filter(({ name }) => partitions.includes(name))
    .flatMap(partition => partition.groups.find(({ name }) => name === group)?.received || []);
  if (!hasArrivalOrder(pictures))
    return received.map(([box, count, done]) => ({ box, mark: count > 1 ? `${count} times` : "", pending: !done }));
  const pending = new Set(received.filter(([, , done]) => !done).map(([box]) => box));
  /** @type {Arrival[]} */
  const arrivals = [];
  for (let step = 0; step <= index; ++step) {
    for (const [name, partition, box, mark] of pictures.steps[step].arrivals ?? []) {
      if (name === group && partitions.includes(partition)) arrivals.push({ box, mark, pending: pending.has(box) });
    }
  }
  return arrivals;
}

/**
 * The processed records in their order, if other records are out of key order there than in the order of arrival.
 * The result is null otherwise, and also if two records of a key finish between two pictures, in an unknown order.
 * @param {Pictures} pictures @param {number} index @param {string} group @param {string[]} partitions
 * @returns {Arrival[] | null}
 */
export function reorderedProcessing(pictures, index, group, partitions) {
  const arrivals = arrivalsOf(pictures, index, group, partitions);
  if (!hasArrivalOrder(pictures) || arrivals.some(({ mark }) => mark && mark !== "late")) return null;
  /** @type {Map<number, number>} The first picture in which each box is processed. */
  const finished = new Map();
  pictures.steps.slice(0, index + 1).forEach((step, i) => {
    for (const { groups } of step.partitions)
      for (const [box, , done] of groups.find(({ name }) => name === group)?.received || [])
        if (done && !finished.has(box)) finished.set(box, i);
  });
  const records = arrivals.filter(({ box }) => finished.has(box)).map(arrival => {
    const [, id, key] = pictures.boxes[arrival.box], [producer, number] = id.split("#");
    return { ...arrival, key, producer, number: Number(number), step: finished.get(arrival.box) ?? 0 };
  }).sort((a, b) => a.step - b.step);
  const keyed = records.filter(({ key }) => key);
  if (new Set(keyed.map(({ key, producer, step }) => `${step} ${producer} ${key}`)).size < keyed.length) return null;
  const processed = records.map((own, i) => {
    const isLate = records.slice(0, i).some(other =>
      other.key === own.key && other.producer === own.producer && other.number > own.number);
    return { box: own.box, mark: !own.key ? own.mark : isLate ? "late" : "", pending: false };
  });
  return processed.some(({ mark }, i) => mark !== records[i].mark) ? processed : null;
}
