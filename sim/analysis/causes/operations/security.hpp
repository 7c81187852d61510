// Explains problems by the requests and connections that brokers have rejected.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

struct AccessFailure;

/// The clause that names the ACL, the credential or the certificate.
Message access_failure_reason(const FactIndex& index, const AccessFailure& failure);

/// Whether a broker has rejected the client while these records or calls waited.
bool has_access_failure(const FactIndex& index, const FailureFact& series);

/// Replaces or extends the explanations of the findings that an access failure has caused. The waits of such a client
/// look like those for an unavailable broker, so this rule must follow the rules that use them.
void explain_access_failures(Analyzer& analyzer);

}  // namespace kafkasim::sim
