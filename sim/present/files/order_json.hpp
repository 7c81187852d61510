// Words an excerpt of the order, and writes it as an element of `order` in series/pictures.json.
#pragma once

#include "sim/record/recorder/pictures/order_excerpt.hpp"

namespace kafkasim::sim {

class JsonWriter;
struct Result;

/// `result` gives the cause, and may be null.
void write_order_excerpt(JsonWriter& json, const OrderExcerpt& excerpt, const Result* result);

}  // namespace kafkasim::sim
