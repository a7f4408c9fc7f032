module course

go 1.22
