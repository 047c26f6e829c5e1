import { chooseHosts } from '../expansion/choose-hosts.ts';
import { createFaultActs } from '../expansion/expansion.ts';
import { defineCompoundFault } from './compound-fault.ts';

/**
 * Defines the `oneWay` fault of scenario files: an asymmetric partition that drops packets from the `from`
 * hosts to the `to` hosts, but not the reverse. A host on both sides counts as a sender.
 */
export const oneWay = defineCompoundFault({
  helpText: 'links are cut in one direction',
  endedBy: 'until-or-remove',
  fields: ({ fixedHosts, objectOf, required }) => ({
    oneWay: required(
      objectOf({ from: required(fixedHosts, 'senders'), to: required(fixedHosts, 'receivers') }),
      'links to cut',
    ),
  }),
  expand: (entry, firstActNumber, context) => {
    // The last argument names the random stream, so that random senders and receivers are independent.
    const senders = chooseHosts(entry.oneWay.from, context, firstActNumber, 'from');
    const receivers = chooseHosts(entry.oneWay.to, context, firstActNumber, 'to');
    const groups = [senders, receivers.filter((host) => !senders.includes(host))];
    return createFaultActs(entry, firstActNumber, [{ kind: 'partition', groups, oneWay: true }]);
  },
});
