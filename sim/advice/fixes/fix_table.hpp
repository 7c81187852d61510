// The changes that are tried for each cause and each kind of symptom: those that help, and those that people expect to
// help. The folder table/ has the rows for the causes, and fix_table.cpp has the rows for the kinds of symptom.
// Each list has the order in which its rows are tried, among rows of the same ChangePriority.
#pragma once

#include <vector>

#include "sim/advice/fixes/fix.hpp"
#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// Every row of the table, whatever its cause or its kind of symptom is.
std::vector<Fix> all_fixes();
/// The fixes for the cause, and then those for the kind of symptom.
std::vector<Fix> fixes_for(SymptomKind kind, Cause cause);
/// The fixes that are worth a rerun for this kind of symptom if no other one helps.
std::vector<Fix> usual_fixes(SymptomKind kind);

}  // namespace kafkasim::sim
