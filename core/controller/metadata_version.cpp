// Finalizes metadata.version, and keeps older software out of the cluster afterwards (KIP-778, OP-10 to OP-12).
#include <algorithm>

#include "core/controller/controller.hpp"

namespace kafkasim::core {
namespace {

// The releases that have a level of metadata.version which changed the format of the metadata records.
constexpr Release kNewMetadataFormats[] = {{3, 4}, {3, 5}, {3, 6}, {3, 7}, {4, 0}, {4, 3}, {4, 4}};

Release version_or_initial(Release version, const BrokerConfig& config) {
  return version == Release{} ? config.initial_version : version;
}

Decided version_decision(Decision decision, BrokerId node, Release required, Release present) {
  return {.decision = decision, .broker = node, .limit = series_number(required), .observed = series_number(present)};
}

}  // namespace

void Controller::on_update_features(RequestToken from, const UpdateFeaturesRequest& request, Turn& turn) {
  const Release wanted = request.metadata_version;
  const Release current = version_or_initial(log_.latest().metadata_version, config_);
  const auto reject = [&](Decision decision, BrokerId node, Release present) {
    turn.out.note(version_decision(decision, node, wanted, present));
    turn.out.reply(from, UpdateFeaturesResponse{ErrorCode::INVALID_UPDATE_VERSION});
  };
  // A registration counts also while its broker is fenced or down.
  for (const auto& [id, registration] : log_.latest().brokers)
    if (const Release version = version_or_initial(registration.version, config_); version < wanted)
      return reject(Decision::upgrade_rejected, id, version);
  if (const Release version = version_or_initial(request.oldest_version, config_); version < wanted)
    return reject(Decision::upgrade_rejected, request.oldest_controller, version);
  if (std::ranges::any_of(kNewMetadataFormats, [&](Release format) { return wanted < format && format <= current; }))
    return reject(Decision::downgrade_rejected, id_, current);
  Write write;
  write.push_back({FeatureLevelRecord{wanted}});
  append(std::move(write), turn, version_decision(Decision::metadata_version_finalized, id_, wanted, current));
  reply_when_committed(from, UpdateFeaturesResponse{}, turn);
}

bool Controller::rejects_version(RequestToken from, const BrokerRegistrationRequest& request, Turn& turn) const {
  const Release required = version_or_initial(log_.latest().metadata_version, config_);
  const Release present = version_or_initial(request.version, config_);
  if (present >= required) return false;
  turn.out.note(version_decision(Decision::broker_too_old, request.broker_id, required, present));
  turn.out.note(BrokerRegistered{request.broker_id, ErrorCode::UNSUPPORTED_VERSION});
  turn.out.reply(from, BrokerRegistrationResponse{ErrorCode::UNSUPPORTED_VERSION, {}});
  return true;
}

void Controller::halt_if_too_old(Turn& turn) const {
  const Release required = version_or_initial(image().metadata_version, config_);
  const Release present = version_or_initial(config_.version, config_);
  if (present >= required) return;
  turn.out.note(version_decision(Decision::controller_too_old, id_, required, present));
  turn.out.add(Halt{});
}

}  // namespace kafkasim::core
