// The teacher's desk at /teach.
