/** The fields that the tester adds to the schema of scenario files. */

import type { FieldValues } from '../../../scenario/fields/field-kit.ts';
import { oneOf, text } from '../../../scenario/fields/scalars.ts';
import { listOf, optional } from '../../../scenario/fields/schema-builders.ts';
import type { ExtensionFields } from '../../../scenario/file/scenario-fields.ts';
import { baselineField } from './baseline-fields.ts';
import { raceField } from './race-fields.ts';
import { responsesField } from './route-fields.ts';
import { clientsField, servicesField, serviceWorkloadFields } from './service-fields.ts';

declare module '../../../scenario/file/scenario-fields.ts' {
  interface ExtensionSections
    extends FieldValues<typeof hostSections & typeof raceSections & typeof clusterSections> {
    readonly workload?: FieldValues<typeof serviceWorkloadFields>;
  }
}

const hostSections = {
  services: optional(
    servicesField,
    'servers, each on its own hosts: a Node.js { file }, any { command }, or a database, such as { use: postgres }',
  ),
  clients: optional(clientsField, 'client programs of the services, each on its own hosts'),
  timeFrom: optional(
    oneOf(['ready', 'start']),
    'what ticks count from; with after, by default the moment when all services are ready',
  ),
};

const raceSections = {
  race: optional(raceField, 'search the flow of the clients for races, as the command race does'),
  blocking: optional(
    listOf(text(1, 1000), 'a list of texts'),
    'how the requests begin that may never be answered by design, such as GET /poll',
  ),
};

const clusterSections = {
  baseline: optional(
    baselineField,
    'whether a test of services with rounds or recovery first learns the cluster without faults; it does by default',
  ),
  responses: optional(responsesField, 'meanings of responses that the baseline has not seen'),
};

export const TESTER_FIELDS: ExtensionFields = {
  protocol: hostSections,
  date: raceSections,
  recovery: clusterSections,
  workload: serviceWorkloadFields,
};
