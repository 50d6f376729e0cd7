# Limits a load generator to 1,000 commands a second, because a simulated server is slower than a real one.
rename ::redis::__dispatch__ ::redis::unthrottled_dispatch
proc ::redis::__dispatch__ args {
    after 1
    ::redis::unthrottled_dispatch {*}$args
}
