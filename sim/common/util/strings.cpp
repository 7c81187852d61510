// Optimized copies of the members of std::string and std::string_view. In C++20, libstdc++ leaves them to the program,
// and the files that are not HOT would otherwise call their own unoptimized copies. The linker prefers these.
#include <string>
#include <string_view>

#ifdef __GLIBCXX__
template class std::basic_string<char>;
template class std::basic_string_view<char>;
#endif
