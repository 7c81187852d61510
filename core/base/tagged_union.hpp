// A value of one of several types. It replaces std::variant, whose nested unions need functions in proportion to the
// square of the number of alternatives. This union is flat, and needs three functions for each alternative.
#pragma once

#include <algorithm>
#include <boost/mp11/algorithm.hpp>
#include <boost/mp11/list.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <new>
#include <type_traits>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/special_members.hpp"

namespace kafkasim {

/// The alternative of a union that can hold no value.
struct NoValue {
  friend bool operator==(const NoValue&, const NoValue&) = default;
};

template <class Union>
concept IsTaggedUnion = requires { typename std::remove_reference_t<Union>::Alternatives; };

template <class Union>
inline constexpr std::size_t kAlternativeCount = boost::mp11::mp_size<typename Union::Alternatives>::value;

/// The value of index() while the union holds a T. It is kAlternativeCount if T is no alternative.
template <class T, class Union>
inline constexpr std::size_t kIndexOf = boost::mp11::mp_find<typename Union::Alternatives, T>::value;

template <class T, class Union>
concept AlternativeOf = (kIndexOf<std::remove_cvref_t<T>, Union> < kAlternativeCount<Union>);

namespace union_detail {

template <class T>
struct Functions {
  static void copy(void* to, const void* from) { ::new (to) T(*static_cast<const T*>(from)); }
  static void move(void* to, void* from) noexcept { ::new (to) T(static_cast<T&&>(*static_cast<T*>(from))); }
  static void destroy(void* value) noexcept { static_cast<T*>(value)->~T(); }
};

/// The functions are null for a type that is copied as bytes.
struct Operations {
  std::size_t size = 0;
  void (*copy)(void*, const void*) = nullptr;
  void (*move)(void*, void*) noexcept = nullptr;
  void (*destroy)(void*) noexcept = nullptr;
};

template <class T>
constexpr Operations operations_of() {
  if constexpr (std::is_trivially_copyable_v<T>)
    return {.size = sizeof(T)};
  else
    return {sizeof(T), &Functions<T>::copy, &Functions<T>::move, &Functions<T>::destroy};
}

// The last row describes a union without a value.
template <class... Types>
inline constexpr Operations kOperations[] = {operations_of<Types>()..., Operations{}};

template <class Result, class Visitor, class T>
Result call(Visitor& visitor, const void* value) {
  return visitor(*static_cast<T*>(const_cast<void*>(value)));  // NOLINT(cppcoreguidelines-pro-type-const-cast)
}

template <class T>
bool equal(const void* a, const void* b) {
  return *static_cast<const T*>(a) == *static_cast<const T*>(b);
}

}  // namespace union_detail

/// The storage and the read access of a union. A derived class adds the constructors and the destructor.
template <class... Types>
class UnionStorage {
  static_assert(sizeof...(Types) < 255);
  using First = boost::mp11::mp_first<boost::mp11::mp_list<Types...>>;

 public:
  using Alternatives = boost::mp11::mp_list<Types...>;

  UnionStorage(const UnionStorage&) = delete;
  UnionStorage(UnionStorage&&) = delete;
  UnionStorage& operator=(const UnionStorage&) = delete;
  UnionStorage& operator=(UnionStorage&&) = delete;

  [[gnu::always_inline]] std::size_t index() const { return index_; }
  /// The address of the value. Only get() and get_if() need it.
  [[gnu::always_inline]] void* address() { return bytes_; }
  [[gnu::always_inline]] const void* address() const { return bytes_; }

  /// Calls `visitor` with the value. The result must have the same type for all alternatives.
  template <class Visitor>
  decltype(auto) visit(Visitor&& visitor) {
    return dispatch<decltype(visitor(std::declval<First&>())), Types...>(visitor);
  }
  template <class Visitor>
  decltype(auto) visit(Visitor&& visitor) const {
    return dispatch<decltype(visitor(std::declval<const First&>())), const Types...>(visitor);
  }

  // Only tests compare unions. As a template, the comparison costs the program no build time.
  template <std::derived_from<UnionStorage> Union>
  friend bool operator==(const Union& a, const Union& b) {
    return a.equals(b);
  }

 protected:
  UnionStorage() noexcept {}  // NOLINT(modernize-use-equals-default): the default would fill the bytes with zeros
  ~UnionStorage() = default;

  // The union must have no value when one of the next three functions is called.
  template <class T, class... Arguments>
  T& construct(Arguments&&... arguments) {
    T* const value = ::new (address()) T(static_cast<Arguments&&>(arguments)...);
    index_ = kIndexOf<T, UnionStorage>;
    return *value;
  }
  void copy_from(const UnionStorage& other) {
    const union_detail::Operations& operations = union_detail::kOperations<Types...>[other.index_];
    if (operations.copy != nullptr)
      operations.copy(bytes_, other.bytes_);
    else
      std::memcpy(bytes_, other.bytes_, operations.size);
    index_ = other.index_;
  }
  void move_from(UnionStorage& other) noexcept {
    const union_detail::Operations& operations = union_detail::kOperations<Types...>[other.index_];
    if (operations.move != nullptr)
      operations.move(bytes_, other.bytes_);
    else
      std::memcpy(bytes_, other.bytes_, operations.size);
    index_ = other.index_;
  }
  void destroy() noexcept {
    if (const auto function = union_detail::kOperations<Types...>[index_].destroy) function(bytes_);
    index_ = kNoIndex;
  }

 private:
  /// The index before the construction of a value, and after a constructor has thrown.
  static constexpr std::uint8_t kNoIndex = sizeof...(Types);

  template <class Result, class... Qualified, class Visitor>
  Result dispatch(Visitor& visitor) const {
    static constexpr Result (*kCalls[])(Visitor&, const void*) = {&union_detail::call<Result, Visitor, Qualified>...};
    INVARIANT(index_ != kNoIndex, "a visited union has a value");
    return kCalls[index_](visitor, bytes_);
  }
  bool equals(const UnionStorage& other) const {
    static constexpr bool (*kEqual[])(const void*, const void*) = {&union_detail::equal<Types>...};
    return index_ == other.index_ && (index_ == kNoIndex || kEqual[index_](bytes_, other.bytes_));
  }

  alignas(Types...) std::byte bytes_[std::max({sizeof(Types)...})];
  std::uint8_t index_ = kNoIndex;
};

// NOLINTBEGIN(bugprone-macro-parentheses): NAME is a type.
/// The members that set the value of a union. The value must have exactly the type of an alternative. The arguments of
/// emplace() must not refer to the old value, and neither must the right side of an assignment.
#define UNION_SETTERS(NAME)                                                        \
  template <AlternativeOf<typename NAME::UnionStorage> T>                          \
  NAME(T&& value) { /* NOLINT(bugprone-forwarding-reference-overload) */           \
    this->template construct<std::remove_cvref_t<T>>(static_cast<T&&>(value));     \
  }                                                                                \
  template <AlternativeOf<typename NAME::UnionStorage> T, class... Arguments>      \
  T& emplace(Arguments&&... arguments) {                                           \
    clear();                                                                       \
    return this->template construct<T>(static_cast<Arguments&&>(arguments)...);    \
  }                                                                                \
  template <AlternativeOf<typename NAME::UnionStorage> T>                          \
  NAME& operator=(T&& value) {                                                     \
    INVARIANT(&value != this->address(), "a union is not assigned its own value"); \
    emplace<std::remove_cvref_t<T>>(static_cast<T&&>(value));                      \
    return *this;                                                                  \
  }

/// Declares the members of `struct NAME : UnionStorage<...>`, for a union with many or large alternatives. It has the
/// interface of TaggedUnion, but only the source file with DEFINE_LARGE_UNION(NAME) compiles the copy, the move and the
/// destruction of the alternatives.
#define LARGE_UNION(NAME) \
 private:                 \
  void clear() noexcept;  \
                          \
 public:                  \
  UNION_SETTERS(NAME)     \
  NAME() noexcept;        \
  SPECIAL_MEMBERS(NAME)

#define DEFINE_LARGE_UNION(NAME)                                              \
  NAME::NAME() noexcept { construct<boost::mp11::mp_first<Alternatives>>(); } \
  NAME::NAME(const NAME& other) : UnionStorage{} { copy_from(other); }        \
  NAME::NAME(NAME&& other) noexcept { move_from(other); }                     \
  NAME::~NAME() { destroy(); }                                                \
  void NAME::clear() noexcept { destroy(); }                                  \
  NAME& NAME::operator=(const NAME& other) { return *this = NAME{other}; }    \
  NAME& NAME::operator=(NAME&& other) noexcept {                              \
    if (this == &other) return *this;                                         \
    destroy();                                                                \
    move_from(other);                                                         \
    return *this;                                                             \
  }
// NOLINTEND(bugprone-macro-parentheses)

/// A default-constructed union holds the first alternative. The source of a move must not be owned by its target.
template <class... Types>
class TaggedUnion : public UnionStorage<Types...> {
  void clear() noexcept { this->destroy(); }

 public:
  UNION_SETTERS(TaggedUnion)
  TaggedUnion() { this->template construct<boost::mp11::mp_first<boost::mp11::mp_list<Types...>>>(); }
  TaggedUnion(const TaggedUnion& other) : UnionStorage<Types...>{} { this->copy_from(other); }
  TaggedUnion(TaggedUnion&& other) noexcept { this->move_from(other); }
  TaggedUnion& operator=(const TaggedUnion& other) {
    if (this != &other) *this = TaggedUnion{other};
    return *this;
  }
  TaggedUnion& operator=(TaggedUnion&& other) noexcept {
    if (this == &other) return *this;
    this->destroy();
    this->move_from(other);
    return *this;
  }
  ~TaggedUnion() { this->destroy(); }
};

template <class T, IsTaggedUnion Union>
bool holds_alternative(const Union& value) {
  static_assert(AlternativeOf<T, Union>);
  return value.index() == kIndexOf<T, Union>;
}

/// Returns null if `value` is null or holds another alternative.
template <class T, IsTaggedUnion Union>
auto* get_if(Union* value) {
  static_assert(AlternativeOf<T, Union>);
  using Held = std::conditional_t<std::is_const_v<Union>, const T, T>;
  return value != nullptr && value->index() == kIndexOf<T, Union> ? static_cast<Held*>(value->address()) : nullptr;
}

/// The union must hold a T. The result is an rvalue if the union is one.
template <class T, IsTaggedUnion Union>
decltype(auto) get(Union&& value) {
  auto* const held = get_if<T>(&value);
  INVARIANT(held != nullptr, "the union holds the requested alternative");
  if constexpr (std::is_lvalue_reference_v<Union>)
    return *held;
  else
    return std::move(*held);
}

}  // namespace kafkasim
