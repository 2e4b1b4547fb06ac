"""A sign-up that sends its welcome email inside a transaction, as with ATOMIC_REQUESTS."""

import jobs  # noqa: F401
from django.contrib.auth.models import User
from django.db import transaction
from django.http import JsonResponse
from django.urls import path


@transaction.atomic
def sign_up(request):
    name = request.POST["name"]
    user = User.objects.create(username=name, email=f"{name}@example.test")
    user.email_user("Welcome", "Thanks for signing up.", "shop@example.test")
    return JsonResponse({"name": name})


urlpatterns = [path("users", sign_up)]
